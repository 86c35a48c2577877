#!/bin/sh
# released_scenarios.sh RAFTSIM - the scenarios of each release pass unedited. The exceptions are exactly those that
# scenario_edits.txt lists, and they pass after the edits that it gives.
#
# released/COMMIT/scenarios.tar.gz is `git archive COMMIT` of the *.scn files that need no library. From ab5d47ce on, it has only
# those that differ from the previous release. Never edit or regenerate it.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

grep '^[^#]' "$root/tests/compat/scenario_edits.txt" >edits

# release COMMIT COUNT - replays the COUNT scenarios of the release, and adds those that do not pass to the file `failed`.
release() {
    mkdir "$1"
    tar -xzf "$root/tests/compat/released/$1/scenarios.tar.gz" -C "$1"
    # Inputs of the fuzzer contain impossible actions, which --expect skips.
    [ ! -d "$1/fuzz/corpus" ] || exits 0 replay "$1/fuzz/corpus" --expect pass
    rm -rf "$1/fuzz/corpus"
    "$raftsim" replay "$1" --format json >out
    holds "summary | .files == $2 and .runs == $2"
    query 'records("scenario")[] | select(.outcome != "held").file' >>failed
}
release f9b74b4 172
release 2ea235f 295
release f0943179 348
release ab5d47ce 75
release dabf38cc 73
release 2429cd91 23
release 5884eeef 20
release e3e6a047 8
release b1f9f759 3
release 3ba52132 3
release 3a06f157 6
release 97df766b 5

# These are the scenarios that the manual of that release shows, in scenarios/README.md.
tar -xzf "$root/tests/compat/released/97df766b/cookbook.tar.gz"
for node in raft hosted:raft; do expect 0 '14 passed, 0 failed' replay cookbook --node $node; done

sed 's/|.*//; s,^,f9b74b4/,' edits | sort -u >listed
for file in $(sort failed | comm -13 listed -); do fail "$file no longer passes: $("$raftsim" replay "$file" | head -n 3)"; done
for file in $(sort failed | comm -23 listed -); do fail "$file passes, but scenario_edits.txt lists it"; done

# Each file is edited from its end, so that the line numbers stay valid.
grep -v '(record it again)$' edits | sort -t '|' -k 2,2nr >ordered
while IFS='|' read -r file line old new; do
    equal "$(sed -n "${line}p" "f9b74b4/$file")" "$old" "line $line of $file"
    awk -v line="$line" -v new="$new" '
        NR != line { print; next }
        new != "(delete it)" { print new }' "f9b74b4/$file" >edited
    mv edited "f9b74b4/$file"
done <ordered
# shellcheck disable=SC2046 # The paths contain no blanks.
exits 0 replay $(sed 's/|.*//; s,^,f9b74b4/,' ordered | sort -u)

# In this scenario `contact` fires before the expected `stability`. A check that never fires still fails the scenario, and
# shrinking keeps the expected failure.
file=f9b74b4/fuzz/mutants/scenarios/L01.scn
expect 3 "suspect contact" replay $file --expect pass
exits 0 replay $file --expect stability
edit $file never.scn 's/^expect violation stability$/expect violation vote-once/'
expect 3 "never.scn:15:1: liveness steady" replay never.scn
matches out "suspect contact .*vote-once did not fire"
expect 0 'kept "stability/' shrink $file

# f9b74b4 accepted any heartbeat interval. If it is too long for a leader to stay, liveness is undecided, and not violated.
for heartbeat in 140ms 400ms; do printf 'set heartbeat %s\nrun 3s\ncalm steady\n' $heartbeat >$heartbeat.scn; done
exits 0 replay 140ms.scn --seeds 1..20
expect 3 "undecided: heartbeat is too long" replay 400ms.scn
exits 0 run --seeds 1..50 --set heartbeat=140000 --set election-min=150000 --set drift=0 --set latency-max=5000
expect 3 "heartbeat is too long" run --seeds 1..50 --set heartbeat=400000 --set election-min=150000 --no-shrink
expect 3 "heartbeat is too long" run --seeds 1..50 --set heartbeat=400000 --set election-max=200000 --no-shrink
exits 0 run --seed 1 --steps 0 --profile mixed --set election-min=20000 --set sync-min=3000
echo "expect violation progress" >>400ms.scn
exits 0 replay 400ms.scn
printf 'node mutant:L01\nset heartbeat 140ms\ncalm steady\nexpect violation stability\n' >mutant.scn
expect 1 "suspect stability" replay mutant.scn --expect pass --check stability
finish
