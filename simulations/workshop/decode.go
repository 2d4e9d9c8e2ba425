package workshop

import (
	"bytes"
	"encoding/binary"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf16"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
)

// readText returns the text of a file in UTF-8, without a byte-order mark and with a line feed after each line,
// however an editor or a clone on Windows has saved it.
func readText(path string) ([]byte, error) {
	text, err := os.ReadFile(path)
	return decode(text), err
}

// byteOrderMark is how some editors begin a file. Go accepts it, but Redis does not.
const byteOrderMark = "\ufeff"

// readCode is like readText, but a Lua script keeps its byte-order mark, because go:embed would keep it.
func readCode(path string) ([]byte, error) {
	saved, err := os.ReadFile(path)
	hasMark := func(mark string) bool { return bytes.HasPrefix(saved, []byte(mark)) }
	if filepath.Ext(path) == ".lua" && slices.ContainsFunc([]string{byteOrderMark, "\xff\xfe", "\xfe\xff"}, hasMark) {
		return append([]byte(byteOrderMark), decode(saved)...), err
	}
	return decode(saved), err
}

// markedScript says how to repair an embedded script with a byte-order mark. It returns "" if there is none.
func markedScript(files userlock.Files) string {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if bytes.HasPrefix(files[name], []byte(byteOrderMark)) && filepath.Ext(name) == ".lua" && embeds(files, name) {
			return i18n.Sprintf("%s begins with a byte-order mark, so Redis cannot compile it. Save it again, and choose the encoding UTF-8 without BOM.", name)
		}
	}
	return ""
}

func decode(text []byte) []byte {
	if rest, ok := bytes.CutPrefix(text, []byte("\xff\xfe")); ok {
		text = fromUTF16(rest, binary.LittleEndian)
	} else if rest, ok := bytes.CutPrefix(text, []byte("\xfe\xff")); ok {
		text = fromUTF16(rest, binary.BigEndian)
	}
	return []byte(lineEnds.Replace(strings.TrimPrefix(string(text), byteOrderMark)))
}

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

func fromUTF16(text []byte, order binary.ByteOrder) []byte {
	units := make([]uint16, len(text)/2)
	for i := range units {
		units[i] = order.Uint16(text[2*i:])
	}
	return []byte(string(utf16.Decode(units)))
}
