package foreign

import (
	"bytes"
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"
)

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
	if refusal := new(Refusal); errors.As(err, &refusal) || err == nil && !starts(ctx, path) {
		return make([]Program, len(locks)), ctx.Err()
	}
	return programs, err
}

// starts reports whether the program gets as far as its tests. The initial value of a variable can end it before, for all
// locks.
func starts(ctx context.Context, path string) bool {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	tests, err := exec.CommandContext(ctx, path, "-test.list=.").Output()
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
