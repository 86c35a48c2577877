#!/bin/sh
# test.sh RAFTSIM LIBRARY - the findings in ../README.md are reproduced, and a campaign finds a panic and saves a scenario for it.
set -eu
here=$(dirname "$(realpath "$0")")
"$here/../findings.sh" "$1" "$2" "$here"/findings/*.scn
if grep -qs 'Version *= "3\.4\.' /usr/share/gocode/src/go.etcd.io/etcd/version/version.go; then
    "$here/../findings.sh" "$1" "$2" "$here"/findings/3.4/*.scn
else
    "$1" replay "$here/findings/3.4" --node "$2" --expect held # They are fixed in 3.5.
fi

# The campaign stops at its first finding, so the wide range costs nothing.
if "$1" run --node "$2" --seeds 1..20000 --check contract --out found >out 2>&1; then
    echo "FAILED: nothing is found"
    exit 1
fi
grep "panic: assertion" out || { cat out; exit 1; }
"$1" replay found/*.scn
