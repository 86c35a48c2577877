#!/bin/sh
# apply.sh ROOT PATCH OUTPUT... - writes the patched copy of each file that the patch changes, in the order of the patch.
set -eu
root=$1 patch=$(realpath "$2")
shift 2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
files=$(sed -n 's,^+++ b/,,p' "$patch")
# shellcheck disable=SC2086 # one word per file
(cd "$root" && cp --parents $files "$work")
patch --quiet --fuzz=0 --strip=1 --directory="$work" --input="$patch"
for file in $files; do
    if [ "$file" = raft/storage_files.h ]; then # Its include guard keeps the original out of the two files that use it.
        cat "$work/$file" "$root/sim/node/catalog/raft_files.c" >"$1"
        shift
        cat "$work/$file" "$root/raft/host/core.c" >"$1"
    else
        cp "$work/$file" "$1"
    fi
    shift
done
