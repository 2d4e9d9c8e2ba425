#!/bin/sh
# Downloads and compiles what some packages import, and shows how much is done: sh compile.sh [-test] PACKAGE...
# With -test, that includes the imports of their tests. Errors are left to the caller's go build or go test, which finds
# them again.
case $LAB_LANG in
zh*) download='正在下载第 %s 个模块：%s' compile='正在编译：第 %s 个包，共 %s 个' ;;
*) download='Downloading module %s: %s' compile='Compiling package %s of %s' ;;
esac

# show FORMAT COUNT TEXT replaces the line on a terminal, and adds one elsewhere.
show() {
	if [ -t 2 ]; then printf "\r\033[K\033[?7l$1\033[?7h" "$2" "$3" >&2; else printf "$1\n" "$2" "$3" >&2; fi
}

# The modules of the tests are always downloaded, so that make test works offline after the first lesson.
go list -deps -test "$@" 2>&1 > /dev/null | {
	modules=0
	while read -r _ action module; do
		[ "$action" != downloading ] || { modules=$((modules + 1)); show "$download" "$modules" "$module"; }
	done
}

stale=$(GOPROXY=off go list -deps -f '{{if and .Stale .GoFiles (not .ForTest) (ne .Name "main")}}{{.ImportPath}}{{end}}' "$@" 2> /dev/null)
set -- $stale

# With -v, the go command names each package that it compiles. The lines of an error have spaces. Without a
# terminal, at most eight lines appear.
[ $# = 0 ] || GOPROXY=off go build -v "$@" 2>&1 | {
	packages=0
	while read -r _ error; do
		[ -z "$error" ] && [ "$packages" -lt $# ] || continue
		packages=$((packages + 1))
		if [ -t 2 ] || [ $((($# - packages) % ($# / 8 + 1))) = 0 ]; then show "$compile" "$packages" $#; fi
	done
}
[ ! -t 2 ] || printf '\r\033[K' >&2
