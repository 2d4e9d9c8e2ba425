package lab

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestStage0(t *testing.T) {
	defer i18n.Use("")
	for language, damage := range map[string]string{"": "2 tickets sold, but there was only 1", "zh": "超卖：卖出 2 张票"} {
		lab := newLab(t)
		lab.Language = language
		text := lab.run(nil, "lesson", "0")
		require.Equal(t, 1, strings.Count(text, damage), "only the run without a lock in Redis")
		require.True(t, strings.HasSuffix(strings.TrimSpace(text), "make stage1"))
	}
}

func TestShopLessons(t *testing.T) {
	for lesson, c := range map[string]struct{ page, exercise string }{
		shopLesson:    {"README.md", "10"},
		paymentLesson: {"payment.md", "15"},
		jobLesson:     {"job.md", "16"},
	} {
		t.Run(lesson, func(t *testing.T) {
			if lesson != paymentLesson && !testlevel.IsLong() { // without the run of the starter, which takes seconds to build
				text, err := newLab(t).lessonText("simulations/shop", c.page, true)
				require.NoError(t, err)
				require.Contains(t, text, "make exercise"+c.exercise)
				return
			}
			text := newLab(t).run(nil, lesson)
			requireReadable(t, text)
			require.Regexp(t, `(?s)handler\.go:\d+.*make exercise`+c.exercise, text, "the starter's run comes before the task")
		})
	}
}

// Only SHOW=more prints an optional part. The required part names that command, also in make next.
func TestShopLessonsHaveOptionalParts(t *testing.T) {
	testlevel.Long(t)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, c := range []struct{ lesson, optional, next string }{
			{shopLesson, "10.001s", "make payment"},
			{paymentLesson, "Stripe", "make job"},
		} {
			_, guided, err := lab.guidedLesson(c.lesson, true)
			require.NoError(t, err)
			for _, required := range []string{guided, lab.run(nil, c.lesson, "SHOW=change")} {
				require.NotContains(t, required, c.optional)
				require.Contains(t, required, "make "+c.lesson+" SHOW=more")
			}
			optional := lab.run(nil, c.lesson, "SHOW=more")
			requireReadable(t, optional)
			require.Contains(t, optional, c.optional)
			require.NotRegexp(t, `</?details>|<!--|-->`, optional, "that is for a browser")
			require.True(t, strings.HasSuffix(optional, c.next+"\n"), optional)
		}
	})
}

// The only code before the question is Sell, which has no lock, or a starter.
func TestShopLessonsAskBeforeTheyAnswer(t *testing.T) {
	root := newLab(t).Root
	for _, lesson := range []string{"README", paymentLesson, jobLesson} {
		for _, page := range []string{lesson + ".md", lesson + ".zh-CN.md"} {
			text, err := os.ReadFile(filepath.Join(root, "simulations", "shop", page))
			require.NoError(t, err)
			first, _, found := strings.Cut(string(text), yourTurn)
			require.True(t, found, page)
			require.Regexp(t, `[?？]\*\n\n`+ownCommand+`.*make exercise\d`, first, page)
			for _, code := range regexp.MustCompile(`begin code (\S+)`).FindAllStringSubmatch(first, -1) {
				require.Regexp(t, `shop\.go:Sell$|\.starter:`, code[1], page)
			}
		}
	}
}

func TestShopShowsOneCell(t *testing.T) {
	lab := newLab(t)
	require.Regexp(t, `(?s)BROKEN.*lock:\{stock\} expires.*2 tickets sold.*up to 1 expiry`, lab.run(nil, "shop", "stage3", "pause"))
	require.Regexp(t, `(?s)holds.*crashes.*up to 1 fault \(crash\)`, lab.run(nil, "shop", "update", "crash"))
	require.Regexp(t, `(?s)BROKEN.*commit -> delayed.*released.*2 tickets sold.*connection breaks`, lab.run(nil, "shop", "stage3", "commit"))
	require.Regexp(t, `(?s)BROKEN.*resent.*go-redis.*up to 1 fault`, lab.run(nil, "shop", "script", "pause"))
	require.ErrorContains(t, lab.Run([]string{"shop", "stage3"}, false), "CASE must be one of: simultaneous,")
	require.ErrorContains(t, lab.Run([]string{"shop", "x", "pause"}, false), "HANDLER must be one of: no-lock,")
}

// Readers type these names, so no package may add a translation for one of them.
func TestNamesOfRacesAreNotTranslated(t *testing.T) {
	for _, race := range beyond.Rows() {
		require.NotContains(t, i18n.Catalogue(), race.Name)
	}
}
