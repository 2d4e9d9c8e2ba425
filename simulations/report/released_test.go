package report_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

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
		gcPause + "&step=10":                           {Shown: gcPause, Note: "no step 10 ", Status: "Step 9 of 9."},
		gcPause + "&beside=stage3_lua&step=99":         {Shown: gcPause, Note: "no step 99 ", Status: "Step 13 of 13."},
		shopPause + "&step=99":                         {Shown: shopPause, Note: "no step 99 "},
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
