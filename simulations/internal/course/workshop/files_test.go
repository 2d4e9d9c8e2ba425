package workshop

import (
	"encoding/binary"
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
)

// The judge, make compare and make reset see the same text, however it was saved. Only a script keeps its mark.
func TestFilesAsEditorsSaveThem(t *testing.T) {
	const text = "-- 解锁\nreturn 1\n"
	inUTF16 := func(order binary.AppendByteOrder) (saved string) {
		for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
			saved = string(order.AppendUint16([]byte(saved), unit))
		}
		return saved
	}
	for name, saved := range map[string]string{
		"byte-order mark": "\ufeff" + text,
		"Windows":         "-- 解锁\r\nreturn 1\r\n",
		"mixed lines":     "-- 解锁\r\nreturn 1\n",
		"UTF-16LE":        inUTF16(binary.LittleEndian),
		"UTF-16BE":        inUTF16(binary.BigEndian),
	} {
		t.Run(name, func(t *testing.T) {
			e, root := Exercise{}, t.TempDir()
			require.NoError(t, os.WriteFile(e.path(root, "lock.go"), []byte(saved), 0o600))
			files, err := e.ReaderFiles(root)
			require.NoError(t, err)
			require.Equal(t, findings.Files{"lock.go": []byte(text)}, files)

			require.NoError(t, os.WriteFile(e.path(root, "unlock.lua"), []byte(saved), 0o600))
			files, err = e.ReaderFiles(root)
			require.NoError(t, err)
			require.Empty(t, markedScript(files), "no file embeds the script")

			files["lock.go"] = []byte("package exercise\n\n//go:embed unlock.lua\nvar source string\n")
			refusal, refused := e.refuse(Request{Files: files})
			require.Equal(t, !strings.HasPrefix(saved, "--"), refused)
			require.Equal(t, refused, strings.Contains(refusal.Compiler, "unlock.lua"))
		})
	}
}
