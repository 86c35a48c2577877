#!/bin/sh
# adapter.sh RAFTSIM NAME - the adapter builds, check-node finds nothing, and its own test passes. Exit 77 skips it: a package is
# missing, or the adapter does not support the installed version.
set -eu
raftsim=$(realpath "$1") name=$2
directory=$(dirname "$(realpath "$0")")/$name
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

while IFS='=' read -r need package; do
    command -v "$need" >/dev/null || [ -e "$need" ] || { echo "skipped: $package is missing"; exit 77; }
done <"$directory/needs"

# Many users of Go have set a GOPATH of their own, which must not hide Debian's packages.
code=0
node=./$name
[ -f "$directory/adapter.py" ] || node=$node.so
GOPATH=$work/go "$directory/build.sh" "$node" || code=$?
[ $code -ne 3 ] || { echo "skipped: the installed version of $name is not supported"; exit 77; }
[ $code -eq 0 ] || exit 1
# PySyncObj violates a check in every election, so its own test expects check-node to fail.
[ "$name" = pysyncobj ] || "$raftsim" check-node "$node" || exit 1
"$directory/test.sh" "$raftsim" "$node"
