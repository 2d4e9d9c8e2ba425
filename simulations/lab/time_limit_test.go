package lab

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/commands"
)

// A command that hangs is stopped with a sentence. The time in which it waits for the reader does not count.
func TestTimeLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		typed, keyboard := io.Pipe()
		sentence := ""
		lab := &Lab{In: typed, Hangs: func(s string) { sentence = s }}
		stop := lab.limitTime(commands.Command{Name: "race"})
		time.Sleep(timeLimit - time.Second)
		go func() {
			time.Sleep(24 * time.Hour)
			keyboard.Write([]byte("\n"))
		}()
		_, err := lab.In.Read(make([]byte, 1))
		require.NoError(t, err)
		time.Sleep(timeLimit - time.Second)
		require.Empty(t, sentence)
		time.Sleep(2 * time.Second)
		require.Regexp(t, `^race .* 10 minutes`, sentence)
		stop()

		sentence = ""
		lab.limitTime(commands.Command{Name: "race"})()
		lab.limitTime(commands.Command{Name: "explore", Endless: true})
		time.Sleep(24 * time.Hour)
		require.Empty(t, sentence, "the command has ended, or may take as long as it needs")
	})
}
