package report_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

func TestAddressesOpenWhatTheyName(t *testing.T) {
	c, file, _ := startLab(t)
	const gcPause = "race=gc-pause&lock=stage2_owner_token"
	c.open(file, "nothing")
	for address, expected := range map[string]string{
		gcPause:                               "gc-pause on stage2_owner_token: BROKEN",
		gcPause + "&step=7":                   "gc-pause on stage2_owner_token: BROKEN",
		gcPause + "&beside=stage3_lua&step=7": "gc-pause on stage2_owner_token: BROKEN gc-pause on stage3_lua: holds",
		"lock=article2/setnx-expire&race=misdelete":      "misdelete on article2/setnx-expire: BROKEN",
		"schedule=AAAtBA&lock=stage2_owner_token&step=8": "AAAtBA on stage2_owner_token: BROKEN",
		"":                                     "gc-pause on stage2_owner_token: BROKEN gc-pause on stage3_lua: holds",
		"races":                                "gc-pause on stage2_owner_token: BROKEN gc-pause on stage3_lua: holds",
		gcPause + "&step=0":                    "there is no step “0”; the steps are 1 to 9",
		gcPause + "&step=1.5":                  "there is no step “1.5”",
		gcPause + "&step=":                     "there is no step “”",
		gcPause + "&stop=7":                    "“stop” is not a parameter",
		gcPause + "&beside=nobody":             "this report has no lock “nobody”",
		gcPause + "&beside=stage2_owner_token": "stage2_owner_token cannot be compared with itself",
		gcPause + "&schedule=AAAtBA":           "it contains both a race and a schedule",
		gcPause + "&lock=stage3_lua":           "a parameter occurs twice",
		"race=gc-pause":                        "it contains no lock",
		"lock=stage3_lua":                      "it contains neither a race nor a schedule",
		"race=dance&lock=stage3_lua":           "this report has no race “dance”",
		"race=handoff&lock=stage3_lua":         "handoff does not apply to stage3_lua",
		"schedule=AB&lock=stage3_lua":          "to add it, run make report STAGE=stage3_lua SCHEDULE=AB",
		"schedule=A;ls&lock=stage3_lua":        "“A;ls” is not a schedule",
		"shop":                                 "gc-pause on stage2_owner_token: BROKEN gc-pause on stage3_lua: holds",
		"step=1":                               "it contains neither a race nor a schedule",
		"case=pause":                           "it contains no handler",
		"handler=token":                        "it contains no case",
		"case=rain&handler=token":              "this report has no case “rain”",
		shopPause + "&beside=stage3_lua":       "this report has no handler “stage3_lua”",
		shopPause + "&beside=stage3":           "stage3 cannot be compared with itself",
		shopPause + "&lock=stage3_lua":         "a shop run takes no race, schedule or lock",
		shopPause + "&step=x":                  "there is no step “x”",
		"%":                                    "“%” is not a parameter",
		"race=%zz&lock=stage3_lua":             "it cannot be decoded",
	} {
		c.visit(address)
		headings := run[string](c, `[...document.querySelectorAll('.run h2')].filter(head => head.checkVisibility()).map(head => head.textContent).join(' ')`)
		message := run[string](c, `document.getElementById('error').checkVisibility() ? document.getElementById('error').textContent : ''`)
		require.True(t, run[bool](c, `document.getElementById('races').checkVisibility()`), address)
		if message == "" {
			require.Equal(t, expected, headings, address)
			continue
		}
		require.Empty(t, headings, address)
		require.Contains(t, message, expected, address)
	}
	require.Empty(t, c.console)
}

// The script finds the translations of its messages, and fills in their arguments in the order of the language.
func TestMessagesAboutAddressesInBothLanguages(t *testing.T) {
	c := startChromium(t)
	defer i18n.Use("")
	const schedule, parameter = "schedule=AB&lock=stage1_setnx", "%s=1"
	for language, messages := range map[string]map[string]string{
		"en": {schedule: "“AB” on stage1_setnx", parameter: "“%s” is not a parameter; the parameters are race, schedule"},
		"zh": {schedule: "stage1_setnx 的“AB”", parameter: "“%s”，可用的参数有 race、schedule"},
	} {
		i18n.Use(language)
		table := report.Races(t, "", simulations.Scenarios()[:1], simulations.Stages()[:1])
		file := write(t, report.Page{Tables: []report.Table{table}})
		for address, want := range messages {
			c.open(file, address)
			require.Contains(t, run[string](c, `document.getElementById('error').textContent`), want)
		}
	}
	require.Empty(t, c.console)
}

// STAGE can't name a user's lock, so its page must not suggest make report STAGE=… for an outdated address.
func TestPageOfAUsersLockOffersNoCommandForAMissingSchedule(t *testing.T) {
	c := startChromium(t)
	found, err := report.Schedule(t, simulations.Stages()[1], "AAAtBA")
	require.NoError(t, err)
	found.Lock = "mine"
	c.open(write(t, report.Page{Title: "mine", Orders: []report.Run{found}}), "schedule=AB&lock=mine")
	text := run[string](c, `document.body.innerText`)
	require.Contains(t, text, "this report has no schedule “AB” for mine")
	require.NotContains(t, text, "make report")
	require.Empty(t, c.console)
}

// htmlName is a name that would run a script if the page inserted it as HTML.
const htmlName = `<img src=x onerror="document.title='harm'">'"&=#%+ </script><script>document.title='harm'</script>`

func TestNamesAreEscaped(t *testing.T) {
	c := startChromium(t)
	subject := func(name string) locks.Subject {
		lock := simulations.Stages()[1]
		lock.Name = name
		return lock
	}
	table := report.Races(t, htmlName, simulations.Scenarios()[:3], []locks.Subject{subject(htmlName), subject("other")})
	folder := t.TempDir()
	code := "package lock\n\nfunc unlock() {\n" + strings.Repeat("\t// "+htmlName+"\n", 100) + "}\n"
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(code), 0o644))
	for _, row := range table.Rows {
		for i := range row {
			row[i].Folder = folder
		}
	}
	page := report.Page{
		Title: htmlName, Undrawn: []report.Undrawn{{Text: htmlName, Remark: htmlName}}, Tables: []report.Table{table},
		Highlights: []report.Highlight{{Title: htmlName, Runs: table.Rows[2]}},
	}
	file := write(t, page)
	require.Len(t, page.Runs(), 6)
	for _, r := range page.Runs() {
		c.open(file, r.Address())
		require.Equal(t, r.Name()+": "+string(r.Verdict), run[string](c, `document.querySelector('.run:not([hidden]) h2').textContent`))
		c.compareWith(1)
		require.Contains(t, run[string](c, `document.getElementById('status').textContent`), htmlName)
		require.Contains(t, run[string](c, `document.querySelector('.run:not([hidden]) .source').textContent`), htmlName)
		require.Zero(t, run[int](c, `document.querySelectorAll('img').length`))
		require.Equal(t, 1, run[int](c, `document.scripts.length`))
		require.NotEqual(t, "harm", run[string](c, `document.title`))
	}
	require.Empty(t, c.console)
}

// opened is what the page shows for an address.
type opened struct {
	Error, Note, Status string
	Shown               string // the address of the first run, or of the game without its moves
}

const readOpened = `(() => {
	const text = id => byID(id).checkVisibility() ? byID(id).textContent : '';
	const game = byID('game').checkVisibility() ? 'play=' + byID('game-lock').value : '';
	return { error: text('error'), note: text('note'), status: text('status'), shown: game || runs.find(run => run.element.checkVisibility())?.element.id };
})()`

func releasedAddresses(t *testing.T) []string {
	text, err := os.ReadFile("testdata/released_addresses.txt")
	require.NoError(t, err)
	addresses := strings.Fields(regexp.MustCompile(`(?m)^#.*`).ReplaceAllString(string(text), ""))
	require.Contains(t, addresses, "race=misdelete&lock=stage5_renewal&step=14")
	return addresses
}

// Every address of a released page opens its run or its game: at every step, and beside every other lock.
func TestReleasedAddressesOpen(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	addresses := releasedAddresses(t)
	for _, address := range addresses {
		c.visit(address)
		page := run[opened](c, readOpened)
		require.Empty(t, page.Error, address)
		if strings.HasPrefix(address, "schedule=") && page.Note != "" { // the explorer finds another run now
			require.Contains(t, address, page.Shown[strings.Index(page.Shown, "&lock="):])
		} else {
			require.Equal(t, address[:strings.LastIndex(address, "&")], page.Shown)
		}
	}

	list, err := json.Marshal(addresses)
	require.NoError(t, err)
	refused := run[[]string](c, `(() => {
		const released = %s.map(parseParameters).filter(({ lock }) => lock), refused = [];
		for (const one of released) {
			const kind = one.race ? 'race' : 'schedule';
			for (const other of released.filter(other => other[kind] === one[kind])) {
				const address = kind + '=' + one[kind] + '&lock=' + one.lock + (other === one ? '' : '&beside=' + other.lock);
				for (let step = 1; step <= Number(one.step) + Number(other.step); step++) {
					try { parseView(address + '&step=' + step); } catch ({ message }) { refused.push(address + ': ' + message); }
				}
			}
		}
		return refused;
	})()`, list)
	require.Empty(t, refused)
	require.Empty(t, c.console)
}

// If a run or a game has changed since its address was saved, the page shows the nearest view, and says so until the next
// step.
func TestAddressesOfChangedRunsOpen(t *testing.T) {
	c, file, _ := startLab(t)
	const gcPause, found = "race=gc-pause&lock=stage2_owner_token", "schedule=AAAtBA&lock=stage2_owner_token"
	for address, want := range map[string]opened{
		gcPause + "&step=10":                           {Shown: gcPause, Note: "no step 10,", Status: "Step 9 of 9."},
		gcPause + "&beside=stage3_lua&step=99":         {Shown: gcPause, Note: "no step 99,", Status: "Step 13 of 13."},
		shopPause + "&step=99":                         {Shown: shopPause, Note: "no step 99,"},
		"schedule=AAtB&lock=stage2_owner_token&step=2": {Shown: found, Note: "make report STAGE=stage2_owner_token SCHEDULE=AAtB"},
		"play=stage2_owner_token&moves=AAAAAA":         {Shown: "play=stage2_owner_token", Note: "Move 5, “A”, is not possible"},
	} {
		c.open(file, address)
		page := run[opened](c, readOpened)
		require.Empty(t, page.Error, address)
		require.Equal(t, want.Shown, page.Shown, address)
		require.Contains(t, page.Note, want.Note, address)
		require.Contains(t, page.Status, want.Status, address)

		if strings.HasPrefix(address, "play=") {
			run[game](c, clickAndRead, readGame, `byID('game-undo')`)
		} else {
			c.press("ArrowLeft")
		}
		page = run[opened](c, readOpened)
		require.Equal(t, want.Shown, page.Shown, address)
		require.Empty(t, page.Note, address)
	}

	c.open(file, gcPause+"&step=4") // as if the run had ended there in the past
	page := run[opened](c, readOpened)
	require.Empty(t, page.Note)
	require.Contains(t, page.Status, "Step 4 of 9.")
	require.Empty(t, c.console)
}

func TestAddressOfARaceThatAppliesToNoLock(t *testing.T) {
	c, page := startChromium(t), userPage(t)
	skipped := page.Tables[0].Rows[0][0]
	skipped.Race, skipped.Verdict, skipped.Reason = "reentry-pause", verdict.NotOffered, "the lock is not reentrant"
	page.Tables[0].Rows = append(page.Tables[0].Rows, []report.Run{skipped})
	c.open(write(t, page), skipped.Address())
	require.Contains(t, run[string](c, `byID('error').textContent`), "reentry-pause does not apply to "+skipped.Lock)
}
