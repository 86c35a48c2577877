#!/bin/sh
# dialect_effects.sh RAFTSIM - no dialect is a stub: each one changes a run, the checks that are off, or a reported value.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# fingerprint NODE SEEDS - prints what distinguishes the campaigns of two nodes. A finding would end a run early, so few checks are on.
# Some dialects ignore storage-files, which alone would be a difference.
fingerprint() {
    "$raftsim" run --node "$1" --seeds "$2" --check contract --set storage-files=0 --format json | grep '"type":"summary"' |
        grep -oE '"digest":"[^"]*"|"(checks|signatures|signatures_partly)_off":\[[^]]*\]'
}

# changes_runs DIALECT BASE - most dialects differ in the first seeds, and some only in rare situations. The fingerprints of a base
# are kept in files.
changes_runs() {
    for seeds in 1..3 4..12 13..40 41..100 101..200; do
        [ -e "$2-$seeds" ] || fingerprint "$2" $seeds >"$2-$seeds"
        own=$(fingerprint "hosted:raft+$1" $seeds)
        [ -n "$own" ] || return 1
        [ "$own" = "$(cat "$2-$seeds")" ] || return 0
    done
    return 1
}

# differs DIALECT STATEMENT... - the last statement is an expectation that holds in the dialect, and not in the core.
differs() {
    dialect=$1
    shift
    printf '%s\n' 'cluster 3' 'mode manual' "$@" >"$dialect.scn"
    expect_json 0 '.[0].outcome == "held"' replay "$dialect.scn" --node "hosted:raft+$dialect"
    expect_json 1 ".[0].outcome == \"unmet\" and .[0].line == $(($# + 2))" replay "$dialect.scn" --node hosted:raft
}

# Digests do not cover these reports, and few seeds remove a leader.
differs late-matches 'timeout n1' settle 'propose n1 "x"' 'deliver n1 -> n2 all' 'deliver n2 -> n1 all' 'expect match n1 -> n2 1'
differs knows-first-members 'spare n4' 'expect config n4 {n1 n2 n3}'
differs exits-when-removed 'timeout n1' settle 'remove n1' settle 'expect down n1'
differs quorum-per-entry 'timeout n1' settle 'propose n1 "x"' 'remove n1' 'deliver n1 -> n2' 'deliver n2 -> n1' 'expect commit n1 2'
exits 0 run --node hosted:raft+no-labels --seed 3 --trace
lacks out " entries commit "
expect 0 " entries commit " run --node hosted:raft --seed 3 --trace
expect 0 "4294967288" run --node hosted:raft+high-indexes --seed 3 --trace

# The host notes in the trace that it has turned a panic into an exit.
printf '%s\n' 'mode manual' 'set file-errors on' 'timeout n1' settle 'disk n1 fail write' 'propose n1 "x"' settle 'expect down n1' >error.scn
expect 0 "exits over a file error" replay error.scn --node hosted:raft --trace
exits 0 replay error.scn --node hosted:raft+exits-on-file-error --trace
lacks out "exits over a file error"

equal "$(fingerprint hosted:raft+no-labels 1..12)" "$(fingerprint hosted:raft 1..12)" "the runs in the wrapper alone"

exits 0 list dialects
awk '/^[a-z]/ { printf "%s%s", separator, $1; separator = "\n" } /^  includes: / { printf " %s", $2 } END { print "" }' out >dialects
[ "$(wc -l <dialects)" -ge 30 ] || fail "the list has fewer than 30 dialects"
while read -r dialect included; do
    # No command shows the reports of stale-matches, so the unit test `dialects` reads them.
    case $dialect in no-labels | high-indexes | exits-on-file-error | stale-matches) continue ;; esac
    [ ! -e "$dialect.scn" ] || continue
    changes_runs "$dialect" "hosted:raft${included:++$included}" || fail "$dialect changes nothing"
done <dialects
finish
