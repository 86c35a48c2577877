#!/bin/sh
# coverage.sh DIR - the lines and branches of raft/*.c that ran, from the counters in the build directory DIR.
# The branches of a line with assert() do not count, since an assertion that never fires is no untested branch.
# DIR/coverage/NAME.gcov shows each line with its count; '#####' marks one that never ran.
set -eu
CDPATH='' cd -- "$1"
mkdir -p coverage
for counters in sim/libnode_raft.a.p/.._raft_*.gcda; do
    file=${counters##*/.._raft_}
    file=${file%.gcda}
    [ "$file" != host_core.c ] || continue
    gcov --branch-probabilities --branch-counts --stdout "$counters" 2>/dev/null |
        awk -v file="$file" -F: '$2 + 0 == 0 && $3 == "Source" { is_own = $4 ~ "/" file "$" } is_own' >"coverage/$file.gcov"
done
awk '
    function share(part, all) { return all == 0 ? "-" : sprintf("%.1f %%", 100 * part / all) }
    function row(name) {
        printf "%-16s %8s of %4d %8s of %4d\n", name, share(ran[name], lines[name]), lines[name],
            share(taken[name], branches[name]), branches[name]
    }
    BEGIN { printf "%-16s %16s %16s\n", "", "lines", "branches" }
    FNR == 1 { name = FILENAME; gsub(/.*\/|\.gcov$/, "", name); names[++count] = name }
    /^branch/ {
        if (is_assert) next
        is_taken = /taken [1-9]/
        branches[name]++; branches["raft/"]++
        taken[name] += is_taken; taken["raft/"] += is_taken
    }
    /^ *[-0-9#=*]+: *[0-9]+:/ {
        is_assert = /[^_]assert\(/
        if ($1 ~ /^-/) next
        has_run = $1 ~ /^[0-9]/
        lines[name]++; lines["raft/"]++
        ran[name] += has_run; ran["raft/"] += has_run
    }
    END { for (i = 1; i <= count; i++) row(names[i]); row("raft/") }' coverage/*.gcov
