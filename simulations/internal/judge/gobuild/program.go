package gobuild

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"redislocklab/simulations/internal/ui/commands"
)

// The rebuilt packages import these.
const (
	interceptPackage = "redislocklab/simulations/internal/judge/intercept"
	syncPackage      = "redislocklab/simulations/internal/simulator/bubble/sync" // instead of sync: a bubble can wait for its mutexes
)

// part is one of the locks in a program.
type part struct {
	*buildEnv
	*packages
	entrypoint string // the function that returns the lock
}

// rebuildAll writes the packages of the lock once for each process. number is that of the lock in the program.
func (env *buildEnv) rebuildAll(ctx context.Context, judge *judgePackages, number int) (*part, error) {
	packages, err := env.packages(ctx, judge, number)
	if err != nil {
		return nil, err
	}
	entrypoint, err := packages.entrypoint(env.Constructor)
	if err != nil {
		return nil, err
	}
	packages.findState()
	letters := packages.processLetters()
	for _, c := range packages.rebuilt {
		for _, process := range letters {
			if c.perProcess || process == processes[0] {
				if err := env.rebuild(packages, c, process); err != nil {
					return nil, err
				}
			}
		}
	}
	return &part{env, packages, entrypoint}, nil
}

// executable returns the path of a program. Windows requires the extension.
func executable(folder string) string { return filepath.Join(folder, "judge.exe") }

func (p *part) program(path string) Program {
	program := Program{Path: path, Test: p.testName()}
	for _, c := range slices.Backward(p.rebuilt) {
		program.Homes = append(program.Homes, c.Dir)
	}
	return program
}

func (p *part) testName() string { return fmt.Sprint("TestJudge", p.number) }

// link builds one program for these locks, which must be in the same module.
func link(ctx context.Context, path string, parts []*part) error {
	env := parts[0].buildEnv
	imports, tests, list := "", "", ""
	for _, p := range parts {
		for file, replacement := range p.overlay {
			if strings.HasPrefix(file, env.judged+string(filepath.Separator)) {
				env.overlay[file] = replacement
			}
		}
		moreImports, test := p.source()
		imports, tests = imports+moreImports, tests+test
		list += fmt.Sprintf("{Name: %q, F: %[1]s}, ", p.testName())
	}
	source := strings.NewReplacer("IMPORTS", imports, "TESTS", tests, "LIST", list).Replace(`package main

import "regexp"
import "testing"
import "github.com/redis/go-redis/v9"
import "redislocklab/simulations/internal/check/contract"
import "redislocklab/simulations/locks"
import "redislocklab/simulations/internal/judge/examine"
IMPORTS
var _ redis.UniversalClient
var _ locks.Subject
var _ contract.Errors

func main() { testing.Main(regexp.MatchString, []testing.InternalTest{LIST}, nil, nil) }
TESTS`)
	if err := env.write(filepath.Join(env.judged, "main.go"), []byte(source)); err != nil {
		return err
	}
	// Without optimization, because the compiler takes longer than anything else here. testing.Testing must be true, as
	// in the tests of the lock's project.
	_, err := env.goCommand(ctx, "build", "-gcflags="+programPath+"/...=-N -l -dwarf=false",
		"-ldflags=-w -X=testing.testBinary=1", "-o="+path, programPath)
	return err
}

// source returns a test that passes the lock, as each process has it, to the judge.
func (p *part) source() (imports, test string) {
	if p.entrypoint == handlerFunction {
		return p.handlerSource()
	}
	list, sharedErrors := "", ""
	for _, process := range p.processLetters() {
		lock := p.lock.importName(process)
		moreImports, begin := p.processSource(process)
		imports += moreImports
		errors := ""
		for _, name := range p.exportedErrors() {
			errors += fmt.Sprintf("%s: %s.Err%s, ", name, lock, name)
			sharedErrors += fmt.Sprintf("\t%s.Err%s = %s.Err%s\n", lock, name, p.lock.importName(processes[0]), name)
		}
		subject := lock + "." + p.entrypoint
		if p.entrypoint != "Subject" {
			subject = "func() locks.Subject { return examine.SubjectOf(func(client " + p.clientType(p.entrypoint) + ", name string) locks.Locker { return " + subject + "(client, name) }) }"
		}
		list += fmt.Sprintf("\t\t{Begin: func() { %s}, Subject: %s, Errors: contract.Errors{%s}},\n", begin, subject, errors)
		if !p.lock.perProcess {
			break // all processes use the same package
		}
	}
	return imports, strings.NewReplacer("NAME", p.testName(), "LIST", list, "ERRORS", sharedErrors).Replace(`
func NAME(t *testing.T) {
	// The processes return the same errors, as the contract requires.
ERRORS
	examine.Judge(t, []examine.Process{
LIST	})
}
`)
}

// processSource returns the imports of one process, and the statements that initialize its packages again.
func (p *part) processSource(process byte) (imports, begin string) {
	for _, c := range p.rebuilt {
		if c.perProcess {
			begin += c.importName(process) + ".JudgedBegin(); "
		}
		if c.perProcess || c == p.lock {
			imports += fmt.Sprintf("import %s %q\n", c.importName(process), c.path(process))
		}
	}
	return imports, begin
}

// clientType returns the type of the client that the program passes to a constructor.
func (p *packages) clientType(constructor string) string {
	parameter := p.lock.types.Scope().Lookup(constructor).(*types.Func).Signature().Params().At(0).Type()
	if types.IsInterface(parameter) {
		return "redis.UniversalClient"
	}
	return "*redis.Client"
}

// importName returns the name under which the program imports a package of one process.
func (c *rebuiltPackage) importName(process byte) string {
	return fmt.Sprintf("%c%d_%d", process, c.number, c.index)
}

// exportedErrors returns which errors of the contract the lock's package has, without the prefix Err.
func (p *packages) exportedErrors() (names []string) {
	for _, name := range []string{"NotHeld", "Held", "Busy", "Invalid", "Lost"} {
		if found := p.lock.types.Scope().Lookup("Err" + name); found != nil && found.Type().String() == "error" {
			names = append(names, name)
		}
	}
	return names
}

// BuildTogether builds locks in the lab's module as one program, because linking a program takes longer than compiling
// a lock. A lock that has to be built alone, or cannot be built, has no path in the result.
func BuildTogether(ctx context.Context, temp string, locks []Lock) ([]Program, error) {
	programs, path := make([]Program, len(locks)), executable(temp)
	var judge *judgePackages
	var parts []*part
	for i, lock := range locks {
		folder := filepath.Join(temp, strconv.Itoa(i))
		if err := os.Mkdir(folder, 0o700); err != nil {
			return nil, err
		}
		env, err := lock.buildEnv(ctx, folder)
		if err != nil || env.module != "" {
			continue
		}
		if judge == nil {
			judge, err = env.judgePackages(ctx)
			if err != nil {
				return nil, err
			}
		}
		if next, err := env.rebuildAll(ctx, judge, i); err == nil && !next.hasInit() {
			parts, programs[i] = append(parts, next), next.program(path)
		}
	}
	if parts == nil {
		return programs, ctx.Err()
	}
	err := link(ctx, path, parts)
	failsToStart := err == nil && !starts(ctx, path)
	if refusal := new(Refusal); errors.As(err, &refusal) || failsToStart {
		return make([]Program, len(locks)), ctx.Err()
	}
	return programs, err
}

// starts reports whether the program gets as far as its tests. The initial value of a variable can end it before, for all
// locks.
func starts(ctx context.Context, path string) bool {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	list := exec.CommandContext(ctx, path, "-test.list=.")
	list.Env = commands.WithoutAddress(list.Environ())
	tests, err := list.Output()
	return err == nil && bytes.Contains(tests, []byte("TestJudge"))
}

// hasInit reports whether a package has a function init. That can change what the other locks use, or end the process.
func (p *packages) hasInit() bool {
	for _, c := range p.rebuilt {
		for _, file := range c.files {
			if len(initFunctions(file)) > 0 {
				return true
			}
		}
	}
	return false
}
