package sourcecode

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRead(t *testing.T) {
	const source = `package p
import "sync"
type Lock struct{ mu sync.Mutex }
var (a, b = 1, 2; c = 3)
func (l *Lock) Unlock() {}
func New() {}`
	declared, err := ReadDeclarations("p.go", source, 0)
	require.NoError(t, err)
	var got []string
	for _, d := range declared {
		got = append(got, fmt.Sprintf("%s %s%v", d.Kind, d.Receiver, d.Names))
	}
	require.Equal(t, []string{"type [Lock]", "var [a b c]", "func Lock[Unlock]", "func [New]"}, got)
}
