package locktest

import (
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"

	"redislocklab/simulations/sourcecode"
	"redislocklab/simulations/userlock"
)

// locate finds the source code of a constructor and of the lab. test is the name of the test that runs, which judges the
// lock if its package cannot be built separately.
func locate(newLock any, test string) (lock userlock.Lock, root string, err error) {
	lock = userlock.Lock{Bounds: userlock.DefaultBounds(), Length: userlock.DefaultLength()}
	lock.Offline = true // REDIS_URL may be there for other tests
	lock.Dir, err = os.Getwd()
	if err != nil {
		return lock, "", err
	}
	root, err = findLab(lock.Dir)
	if err != nil {
		return lock, "", err
	}
	constructor := runtime.FuncForPC(reflect.ValueOf(newLock).Pointer())
	file, _ := constructor.FileLine(constructor.Entry())
	path, name := splitName(constructor.Name())
	inTest := strings.HasSuffix(file, "_test.go")
	if inTest {
		path = "." // go test runs in the folder of the package that it tests
	}
	if inTest || strings.ContainsAny(name, ".[") { // a function literal, a method or a generic function
		lock.Test = test
	} else {
		lock.Constructor = name
	}
	lock.Folder, err = sourcecode.PackageFolder(path, file, lock.Dir)
	return lock, root, err
}

// findLab returns the folder of the lab's source code. That in a vendor folder has no go.mod.
func findLab(dir string) (string, error) {
	_, self, _, _ := runtime.Caller(0)
	if folder, err := sourcecode.PackageFolder("redislocklab/simulations/locktest", self, dir); err == nil {
		if root := filepath.Dir(filepath.Dir(folder)); filepath.Base(filepath.Dir(root)) == "vendor" {
			return root, nil
		}
	}
	return sourcecode.Find(dir)
}

// splitName splits the name of a function, such as "example.com/shop/lock.New" or "example.com/shop/lock.TestLock.func1".
func splitName(function string) (path, name string) {
	folder := strings.LastIndex(function, "/") + 1
	dot := folder + strings.Index(function[folder:], ".")
	path, _ = url.PathUnescape(function[:dot]) // of a package "lock.v2", whose dot is %2e
	return path, function[dot+1:]
}
