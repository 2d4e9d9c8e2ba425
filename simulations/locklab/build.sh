#!/bin/sh
# Builds the lab's program if its source code has changed: sh simulations/locklab/build.sh PROGRAM
program=$1
case $LAB_LANG in
[Zz][Hh]*)
	first='第一次运行时，Go 要下载并编译所需的代码，需要一两分钟。'
	again='源代码有改动，正在重新编译……'
	restore='你修改了某个阶段。请改正它，或者还原所有阶段（练习不受影响）：'
	;;
*)
	first='The first time, Go downloads and builds what the lab needs: a minute or two.'
	again='Building the lab, because its source code has changed ...'
	restore='You have changed a stage. Correct it, or restore all stages but no exercise:'
	;;
esac

find_sources() { find go.mod go.sum stage* simulations -type d -name 'exercise*' -prune -o ! -name '*.md' "$@"; }

# Go would find out itself that nothing has changed, but that takes a second. The time of the last status change also
# reveals a file that was moved or unpacked with an old date.
is_current() {
	if find go.mod -cnewer go.mod > /dev/null 2>&1; then
		changed=$(find_sources -cnewer "$program" -print) && [ -z "$changed" ]
	else
		# busybox's find has no -cnewer. These times are whole seconds, so an equal one counts as a change.
		changed=$(find_sources -exec stat -c %Z {} +) &&
			[ "$(echo "$changed" | sort -n | tail -n 1)" -lt "$(stat -c %Y "$program")" ]
	fi
}

if [ ! -e "$program" ]; then
	reason=$first
elif is_current; then
	exit 0
else
	reason=$again
fi
sh simulations/locklab/check-go.sh || exit 1
echo "$reason" >&2

# The program gets the time at which the build began, so that a file that is saved meanwhile counts as changed.
mkdir -p .build && touch .build/started &&
	sh simulations/locklab/compile.sh ./simulations/locklab &&
	go build -o "$program" ./simulations/locklab &&
	touch -r .build/started "$program" &&
	exit 0

if [ -n "$(git status --porcelain -- 'stage*' ':^*/exercise*' 2> /dev/null)" ]; then
	printf '%s\n' "$restore" '  git checkout HEAD -- "stage*" ":^*/exercise*"' >&2
fi
exit 1
