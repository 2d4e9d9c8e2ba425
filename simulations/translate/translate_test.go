package translate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
)

// Add works only during initialization, because the first translation builds the index.
var _ = Add(Table{
	"the lock":                  "锁",
	"%s deleted the lock of %s": "$1 删除了 $2 的锁",
	"blocked by %s":             "被$1挡住",
})

func TestText(t *testing.T) {
	t.Cleanup(func() { Use("") })
	require.Equal(t, "the lock", Text("the lock"))
	Use("zh_CN.UTF-8")
	for english, want := range map[string]string{
		"the lock":                "锁",
		"A deleted the lock of B": "A 删除了 B 的锁",
		"blocked by the lock":     "被锁挡住",
		"unknown":                 "unknown",
	} {
		require.Equal(t, want, Text(english))
	}
}

// Each message of the lab is translated when it is finished, and no verb of a format is left.
func TestFinishedMessagesOfTheLab(t *testing.T) {
	for key, translation := range i18n.Catalogue() {
		message := i18n.Message(key)
		finished := verb.ReplaceAllString(message, "7")
		if translation == message || strings.Contains(finished, "%") || !letter.MatchString(finished) {
			continue
		}
		chinese := InChinese(finished)
		assert.NotEqual(t, finished, chinese)
		assert.NotRegexp(t, `%|\$\d`, chinese)
	}
}
