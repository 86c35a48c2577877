#!/bin/sh
# adapter.sh RAFTSIM NAME - the adapter builds, and its own test passes. With FULL=1, check-node finds only known findings, and
# `run --base` compares two copies of the adapter.
# Exit 77 skips it: a package or the library is missing, or the adapter does not support the installed version.
set -eu
adapters=$(realpath "$(dirname "$(realpath "$0")")/..")
# shellcheck source=adapters/scripts/layout.sh
. "$adapters/scripts/layout.sh"
raftsim=$(realpath "$1") name=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

missing=$(missing_needs "$adapters/$name")
[ -z "$missing" ] || { echo "skipped: $name needs $missing"; exit 77; }
variable=$(prefix_variable "$adapters/$name")
[ -z "$variable" ] || [ -n "$(printenv "$variable")" ] || { echo "skipped: $variable does not name an installed library"; exit 77; }
code=0
node=$("$adapters/scripts/build.sh" "$name") || code=$?
[ $code -ne 3 ] || { echo "skipped: the installed version of $name is not supported"; exit 77; }
[ $code -eq 0 ] || exit 1
if [ -n "${FULL:-}" ]; then
    "$raftsim" check-node "$node" --known "$adapters/$name/known.txt" || exit 1
    # Only panics are checked, because a job in which the library's bugs let no seed pass is inconclusive.
    mkdir base && cp -a build base
    "$raftsim" run --node "$node" --base "$work/base/$node" --seeds 1..2 --nodes 3 --steps 50 --profile calm --check panic -j 1 || exit 1
fi
"$adapters/$name/test.sh" "$raftsim" "$node"
