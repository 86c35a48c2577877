#!/bin/sh
# lab.sh RAFTSIM DIR [--NAME[=VALUE]]... - builds the solution in DIR, and runs a campaign on it. `raftsim lab` calls it.
set -eu
lab=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
raftsim=$1 directory=$2
shift 2

fail() {
    echo "raftsim: $1" >&2
    exit 2
}

command -v go >/dev/null || fail "lab needs Go 1.21 or later, and 'go' is not on the PATH; see https://go.dev/dl/"
export GOWORK=off GO111MODULE=on GOFLAGS=
compiler=$(cd / && go env CC)
command -v "${compiler%% *}" >/dev/null || fail "lab needs a C compiler, and '$compiler' is not on the PATH (Debian: apt install gcc)"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
# shellcheck source=sdk/go/select_go.sh
. "$lab/../go/select_go.sh"
select_go "$lab/../.." "$work/buildnode" || exit $(($? == 3 ? 2 : 5))
(cd "$lab" && go build -trimpath -buildvcs=false -o "$work/" ./builder) || exit 5
node_options=$("$work/builder" "$lab" "$work" "$raftsim" "$directory" "$@")
rm -rf "$work"

recheck=--recheck
for option; do
    shift
    case $option in
    --seed=* | --seeds=* | --continue=* | --shard=* | --update-rates) recheck= ;;
    esac
    case $option in --part=* | --field=*) ;; *) set -- "$@" "$option" ;; esac
done
# shellcheck disable=SC2086 # The builder prints words without spaces or wildcards.
exec "$raftsim" run $node_options $recheck "$@"
