#!/bin/sh
# test.sh RAFTSIM LIBRARY - the findings in ../README.md are reproduced, a campaign finds a panic and saves a scenario for it, and
# the known-findings file accepts those findings but not a new one.
# shellcheck source=adapters/test_lib.sh
. "$(dirname "$(realpath "$0")")/../test_lib.sh"
set -- "$raftsim" "$node"
"$here/../findings.sh" "$1" "$2" "$here"/findings/*.scn
if grep -qs 'Version *= "3\.4\.' /usr/share/gocode/src/go.etcd.io/etcd/version/version.go; then
    "$here/../findings.sh" "$1" "$2" "$here"/findings/3.4/*.scn
    known=$here/known.txt
else
    known=$here/known-3.5.txt
    "$1" replay "$here/findings/3.4" --node "$2" --expect held # They are fixed in 3.5.
fi

# These legal runs must give no finding.
"$1" replay "$here/unseen-commit.scn" "$here/two-transfers.scn" --node "$2"

$is_full || exit 0

# The campaign stops at its first finding, so the wide range costs nothing.
if "$1" run --node "$2" --seeds 1..20000 --check panic --out found >out 2>&1; then
    echo "FAILED: the campaign found no panic"
    exit 1
fi
grep "^violation panic" out || { cat out; exit 1; }
"$1" replay found/*.scn

# The injected bug: the vote is not saved.
campaign_passes 1..1000 "$node" "$known"
injected_bug_is_found 1..1000 adapter.go 's/ From: n.hard.Vote,//' promise-durable/elected-by-volatile-votes
