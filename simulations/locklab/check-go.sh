#!/bin/sh
# Fails with one clear message if Go is missing or too old. Go 1.21 and later first download the toolchain that go.mod
# asks for, unless GOTOOLCHAIN forbids it, and then report that version.
version=$(command -v go > /dev/null && GOFLAGS= go version)
case $version in
'' | *' go1.'[0-9][!0-9]* | *' go1.1'[0-9]* | *' go1.2'[0-5]*) ;;
*) exit 0 ;;
esac

case $LAB_LANG in
[Zz][Hh]*) needs='本项目需要 Go 1.26 或更高版本，请从 https://go.dev/dl/ 下载。' found='当前版本：' ;;
*) needs='The lab needs Go 1.26 or later. Get it from https://go.dev/dl/' found='You have ' ;;
esac
echo "$needs" >&2
[ -z "$version" ] || echo "$found${version#go version }" >&2
exit 1
