package drawing

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestChineseTextIsWrapped(t *testing.T) {
	require.Equal(t, 12, Width("锁 lock 锁。")) // 2+1+4+1+4
	require.Equal(t, "锁到期了，\nB 拿到它。\n", Fill(10, "锁到期了，B 拿到它。"))
	require.Equal(t, "- 用 SET\n  命令\n", Fill(9, "- 用 SET 命令"))
	require.Equal(t, "a “锁”\n", Fill(10, "a “锁”"))
	require.Equal(t, "四个\n字。\n", Fill(7, "四个字。"), "no line begins with a full stop")
}
