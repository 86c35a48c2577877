#!/bin/sh
# version.sh - build.sh refuses the libraft of Debian 13 in one line, and builds nothing. A header with only the version stands in for it.
set -eu
here=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
printf '#define RAFT_VERSION_%s\n' 'MAJOR 0' 'MINOR 22' 'RELEASE 1' >"$work/raft.h"

code=0
CPATH=$work "$here/build.sh" "$work/libraft.so" >"$work/out" 2>&1 || code=$?
echo 'libraft 0.22.1 is not supported: the adapter needs libraft 0.15 (Debian 12)' | diff - "$work/out"
[ $code -eq 3 ] || { echo "FAILED: exit $code"; exit 1; }
[ ! -e "$work/libraft.so" ] || { echo "FAILED: a library was built"; exit 1; }
