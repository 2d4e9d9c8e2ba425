#!/bin/sh
# Downloads and compiles what some packages import, and shows how much is done: sh compile.sh [-test] PACKAGE...
# With -test, that includes the imports of their tests. Errors are left to the caller's go build or go test, which finds
# them again. This is a shell script because it runs before anything is compiled: a Go program would show nothing while
# the runtime compiles. The builds of the judge (gobuild/progress.go) cannot use it, because Windows has no sh.
case $LAB_LANG in
[Zz][Hh]*)
	download='正在下载：第 %s 个模块，共 %s 个' compile='正在编译：第 %s 个包，共 %s 个'
	advice='有模块下载失败。请检查网络和 GOPROXY，见 simulations/docs/workshop.zh-CN.md。'
	;;
*)
	download='Downloading module %s of %s' compile='Compiling package %s of %s'
	advice='A download has failed. For help, see simulations/docs/workshop.md.'
	;;
esac

can_erase() { [ -t 2 ] && [ "$TERM" != dumb ]; }

# show FORMAT COUNT TOTAL replaces the line on a terminal that can erase it, and adds one elsewhere.
show() {
	if can_erase; then printf "\r\033[K$1" "$2" "$3" >&2; else printf "$1\n" "$2" "$3" >&2; fi
}

clear_line() { ! can_erase || printf '\r\033[K' >&2; }
trap 'clear_line; trap - INT; kill -INT $$' INT

# missing counts the modules in go.mod that are not downloaded yet.
missing() {
	cache=$(go env GOMODCACHE)
	tr -d '\r' < go.mod | awk '$1 ~ /\./ && $2 ~ /^v/ { print $1 "@" $2 }' | while read -r module; do
		[ -d "$cache/$module" ] || echo "$module"
	done | grep -c .
}

# The modules of the tests are always downloaded, so that make test works offline after the first lesson.
total=$(missing)
[ "$total" = 0 ] || { go list -deps -test "$@" 2>&1 > /dev/null || echo 'go: failed'; } | {
	modules=0
	while read -r _ action _; do
		case $action in
		downloading) [ "$modules" = "$total" ] || show "$download" $((modules += 1)) "$total" ;;
		failed) [ "$(missing)" = 0 ] || { clear_line; echo "$advice" >&2; } ;;
		esac
	done
}

stale=$(GOPROXY=off go list -deps -f '{{if and .Stale .GoFiles (not .ForTest) (ne .Name "main")}}{{.ImportPath}}{{end}}' "$@" 2> /dev/null)
set -- $stale

# With -v, the go command names each package that it compiles. The lines of an error have spaces. Without such
# a terminal, at most eight lines appear.
[ $# = 0 ] || GOPROXY=off go build -v "$@" 2>&1 | {
	packages=0
	while read -r _ error; do
		[ -z "$error" ] && [ "$packages" -lt $# ] || continue
		packages=$((packages + 1))
		if can_erase || [ $((($# - packages) % ($# / 8 + 1))) = 0 ]; then show "$compile" "$packages" $#; fi
	done
}
clear_line
