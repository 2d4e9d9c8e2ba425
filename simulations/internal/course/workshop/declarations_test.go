package workshop

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
)

const rightLock = "func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error { return nil }\n"

// withCode returns the files of an exercise with a reader's own lock, and more code in another file.
func withCode(t *testing.T, exercise int, name, code string) findings.Files {
	return answer{exercise: exercise, own: true, edits: []edit{{"new " + name, code}}}.files(t)
}

const header = "package exercise\nimport (\"context\"; \"time\")\n"

func TestAMissingOrMistypedMethodGetsItsSignature(t *testing.T) {
	wrong := map[int][]string{
		4: {
			"",
			"func (l *Lock) lock(ctx context.Context, ttl time.Duration) error",
			"func (l *Lock) Lock(ctx context.Context) error",
			"func (l *Lock) Lock(ttl time.Duration, ctx context.Context) error",
			"func (l *Lock) Lock(ctx context.Context, ttl, wait time.Duration) error",
			"func (l *Lock) Lock(ctx context.Context, ttl ...time.Duration) error",
			"func (l *Lock) Lock(ctx context.Context, ttl int) error",
			"func (l *Lock) Lock(ctx context.Context, ttl time.Duration) (bool, error)",
			"func (l *Lock) Lock(ctx context.Context, ttl time.Duration)",
			"func (l Lock) Lock(ctx context.Context, ttl time.Duration) error",
			"type other struct{}\nfunc (o *other) Lock(ctx context.Context, ttl time.Duration) error",
			"func Wait(l *Lock, ctx context.Context, ttl time.Duration) error",
		},
		5: {
			rightLock,
			rightLock + "func (l *Lock) Ctx() context.Context",
			rightLock + "func (l *Lock) Context(ctx context.Context) context.Context",
			rightLock + "func (l *Lock) Context() (context.Context, error)",
			rightLock + "func (l *Lock) Context() *context.Context",
			rightLock + "func Context() context.Context",
			rightLock + "type dog struct{}\nfunc (d *dog) Context() context.Context",
		},
	}
	signatures := map[int]string{4: strings.TrimSuffix(lockHead, " {\n"), 5: "func (l *Lock) Context() context.Context"}
	for number, all := range wrong {
		for _, code := range all {
			judged, err := All()[number-1].Run(t.Context(), root, Request{Files: withCode(t, number, "more.go", header+code)})
			require.NoError(t, err)
			require.Equal(t, cause.MissingMethod, judged.Cause, code)
			require.Contains(t, judged.Advice, signatures[number], code)
			require.Empty(t, judged.Findings, code)
			require.False(t, judged.Done(), code)
		}
	}
}

func TestOtherSpellingsOfASignatureAreAccepted(t *testing.T) {
	for _, code := range []string{
		header + rightLock,
		header + "func (*Lock) Lock(context.Context, time.Duration) (err error)",
		header + "type lease = time.Duration\ntype alias = Lock\nfunc (a *alias) Lock(c context.Context, d lease) error",
		"package exercise\nimport (c \"context\"; . \"time\")\nfunc (l *Lock) Lock(ctx c.Context, ttl Duration) error",
		"package exercise\n" + rightLock, // the compiler names the missing imports
		header + "func (",                // and a syntax error
	} {
		_, refused := All()[3].refuse(Request{Files: withCode(t, 4, "more.go", code)})
		require.False(t, refused, code)
	}
	embedding := header + "type Mine struct{ *waiter }\ntype waiter struct{}\nfunc New() *Mine\nfunc (*waiter) Lock(context.Context, time.Duration) error"
	_, refused := All()[3].refuse(Request{Files: findings.Files{"lock.go": []byte(embedding)}})
	require.False(t, refused)
}

func TestAClashOfNamesGetsOneSentence(t *testing.T) {
	copied := string(answer{exercise: 3, own: true}.files(t)["lock.go"])
	for _, test := range []struct{ file, code, name, other string }{
		{"a.go", header + "func key(name string) string", "key", "input.go"},
		{"z.go", header + "var a, ErrBusy error", "ErrBusy", "input.go"},
		{"z.go", header + "const checkInput = 1", "checkInput", "input.go"},
		{"z.go", header + "var ErrLost error\nvar ErrLost error", "ErrLost", "z.go:4"},
		{"z.go", header + "func (l Lock) Unlock()", "Lock.Unlock", "lock.go:"},
		{"mine.go", copied, "Lock", "lock.go:"},
	} {
		judged, err := All()[3].Run(t.Context(), root, Request{Files: withCode(t, 4, test.file, test.code)})
		require.NoError(t, err)
		for _, part := range []string{test.file + ":", test.name, test.other} {
			require.Contains(t, judged.Compiler, part)
		}
		require.LessOrEqual(t, strings.Count(judged.Compiler, "\n"), 2)
	}
	for name, code := range map[string]string{
		"more.go":      header + "func init() {}\nfunc init() {}\nvar _, _ int\nfunc (l *Lock) key() { var ErrBusy int }",
		"old.go":       "//go:build ignore\n\n" + copied,
		"mine_test.go": "package exercise_test\nfunc key() {}",
	} {
		_, refused := All()[2].refuse(Request{Files: withCode(t, 3, name, code)})
		require.False(t, refused, name)
	}
}

func TestAShippedScriptDoesNotReplaceTheReadersWithoutAWord(t *testing.T) {
	const lock = "package exercise\n//go:embed unlock.lua\nvar source string\n"
	for number, embedding := range map[int]string{4: lock, 5: lock + "var _ = l.beside()"} { // 5 gets the restored scripts
		e, previous := All()[number-1], All()[number-2]
		copied := t.TempDir()
		write := func(e Exercise, name, text string) {
			require.NoError(t, os.MkdirAll(e.path(copied, ""), 0o700))
			require.NoError(t, os.WriteFile(e.path(copied, name), []byte(text), 0o600))
		}
		warning := func() string {
			files, err := e.ReaderFiles(copied)
			require.NoError(t, err)
			return e.shippedScript(copied, files)
		}
		require.NoError(t, os.CopyFS(filepath.Join(copied, e.From), os.DirFS(filepath.Join(root, e.From))))
		files, err := e.Starter(root)
		require.NoError(t, err)
		for name, text := range files {
			write(e, name, string(text))
		}
		write(e, "lock.go.starter", string(files["lock.go"]))
		write(previous, "unlock.lua", "return 0")
		require.Empty(t, warning(), "the starter")
		write(e, "lock.go", string(files["lock.go"])+"// edited\n")
		require.Empty(t, warning(), "the reader has begun from the starter")
		write(e, "lock.go", string(taskComment.Find(starter(t, number-1)))+embedding)
		require.NotEmpty(t, warning(), "a copy of the previous exercise")

		write(e, "lock.go", "package exercise")
		require.Empty(t, warning(), "no script is embedded")
		write(e, "lock.go", strings.Replace(embedding, "unlock.lua", "my_unlock.lua", 1))
		require.Empty(t, warning(), "another script is embedded")
		write(e, "lock.go", strings.Replace(embedding, "unlock.lua", "*.lua", 1))
		require.NotEmpty(t, warning(), "a pattern embeds the script")
		write(e, "lock.go", embedding)
		require.Contains(t, warning(), previous.Folder+"/unlock.lua")
		write(e, "unlock.lua", "return 1")
		require.Empty(t, warning(), "the reader has changed the script")
	}
}
