package translate

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestText(t *testing.T) {
	Add(Table{
		"the lock":                  "锁",
		"%s deleted the lock of %s": "$1 删除了 $2 的锁",
		"blocked by %s":             "被$1挡住",
	})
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

func TestLanguageInAnyCase(t *testing.T) {
	t.Cleanup(func() { Use("") })
	for language, want := range map[string]string{"zh": "zh", "ZH": "zh", "Zh-cn": "zh", "": "en", "EN": "en", "de": "en"} {
		Use(language)
		require.Equal(t, want, Language(), language)
	}
}
