package i18n

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/task"
)

// messagesInTasks returns the paragraphs and rules of the tasks of all exercises, each with its starter.
func messagesInTasks(t *testing.T) map[string]string {
	messages := map[string]string{}
	require.NoError(t, filepath.WalkDir("../../..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".starter" {
			return err
		}
		starter, err := os.ReadFile(path)
		for _, block := range task.Parse(starter) {
			for _, message := range append(block.Rules, block.Paragraph) {
				messages[message] = path
			}
		}
		return err
	}))
	delete(messages, "")
	return messages
}
