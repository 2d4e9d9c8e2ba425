#!/bin/sh
# Builds the lab's program, and shows how much is done: sh build.sh OUTPUT. The first build downloads some modules and
# compiles hundreds of packages. On a terminal, one line shows the progress.
output=$1
package=./simulations/locklab
case $LAB_LANG in
zh*) download='正在下载第 %s 个模块：%s' compile='正在编译：第 %s 个包，共 %s 个' ;;
*) download='Downloading module %s: %s' compile='Compiling package %s of %s' ;;
esac

# show FORMAT COUNT TEXT replaces the line, or adds one.
show() {
	if [ -t 2 ]; then printf "\r\033[K$1" "$2" "$3" >&2; else printf "$1\n" "$2" "$3" >&2; fi
}

clear_line() { [ ! -t 2 ] || printf '\r\033[K' >&2; }

# The go command says which modules it downloads. Errors are left to the build, which finds them again.
stale=$output.packages
{
	go list -deps -f '{{if .Stale}}{{.ImportPath}}{{end}}' "$package" > "$stale"
	go list -deps -test "$package" > /dev/null # so that make test works offline afterwards
} 2>&1 | {
	modules=0
	while read -r _ action module; do
		[ "$action" != downloading ] || { modules=$((modules + 1)); show "$download" "$modules" "$module"; }
	done
}
total=$(grep -c . "$stale")
rm -f "$stale"

# With -v, the go command names each package that it compiles. An error has a space.
{ go build -v -o "$output" "$package" 2>&1; echo "exit status $?"; } | {
	packages=0
	while IFS= read -r line; do
		case $line in
		'exit status '*) status=${line#exit status } ;;
		*' '*) clear_line; printf '%s\n' "$line" >&2 ;;
		*)
			packages=$((packages + 1))
			[ "$packages" -le "$total" ] || total=$packages
			if [ -t 2 ] || [ $((packages % 50)) = 0 ]; then show "$compile" "$packages" "$total"; fi
			;;
		esac
	done
	clear_line
	exit "$status"
}
