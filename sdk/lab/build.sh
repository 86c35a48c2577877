#!/bin/sh
# build.sh RAFTSIM DIR [--NAME[=VALUE]]... - builds the solution in DIR, and prints the options with which `raftsim run` tests it.
# `raftsim lab` calls it, and shows the lines "step: TEXT" as its progress (sim/app/cli/build_script.h).
set -eu
lab=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)

fail() {
    echo "raftsim: $1" >&2
    exit 2
}

command -v go >/dev/null || fail "lab needs Go 1.27, and 'go' is not on the PATH; see https://go.dev/dl/"
export GOWORK=off GO111MODULE=on GOFLAGS=
compiler=$(cd / && go env CC)
command -v "${compiler%% *}" >/dev/null || fail "lab needs a C compiler, and '$compiler' is not on the PATH (Debian: apt install gcc)"

work=$(mktemp -d) || exit 5
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT PIPE TERM
export TMPDIR="$work" # A compiler that is stopped leaves its files behind.
echo 'step: compiling the build tools (1 of 4)'
# shellcheck source=sdk/go/select_go.sh
. "$lab/../go/select_go.sh"
select_go "$lab/../.." "$work/buildnode" || exit $(($? == 3 ? 2 : 5))
(cd "$lab" && go_program ./builder "$work/builder") || exit 5
"$work/builder" "$lab" "$work" "$@"
