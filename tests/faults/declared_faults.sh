#!/bin/sh
# declared_faults.sh RAFTSIM - a long campaign warns of each fault that the node declares, and that never happened.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

missed='[records("warning")[] | select(.kind == "fault") | .text | capture("declares (?<name>.*),").name]'

# node NAME FLAGS - builds NAME.so from the C template with these further capabilities, and a leader that repairs a wiped follower.
node() {
    template "$1" "s/\.capabilities = /&$2 | /" \
        's/^    if (m->index < n->match\[from\]) return;/    if (!m->accepted \&\& m->index < n->match[from]) n->match[from] = 0;\n&/'
}

# The template has no check-quorum, without which no disk hangs for ever. It gets all other faults.
node all 'HOST_WIPES | HOST_LASTING_ERRORS | HOST_SLOW_READS | HOST_HUNG_DISKS'
set -- run --node ./all.so --steps 250 --no-shrink
expect_json 0 "$missed == [\"hung disks\"]" "$@" --seeds 1..1000 --warnings-as-errors
cp out shard.json
expect 0 "the node declares hung disks, but this fault never happened" merge shard.json

# A merge warns once, and only if no shard has had the fault.
for shard in 1 2; do "$raftsim" "$@" --seeds 1..20 --shard $shard/2 --format json >$shard.json; done
grep 'hung disks, but' shard.json | tee warning >>1.json
expect_json 0 "$missed == []" merge 1.json 2.json
cat warning >>2.json
expect_json 0 "$missed == [\"hung disks\"]" merge 1.json 2.json

expect_json 0 "$missed == []" run --node hosted:raft --seeds 1..1000 --steps 250

# A single node has no follower to wipe, and no connection.
expect_json 0 "$missed == [\"file errors\", \"hung disks\", \"wipes\", \"disconnects\", \"lasting errors\"]" \
    "$@" --seeds 1..1000 --nodes 1 --set file-errors=off

# These campaigns cannot be expected to have every fault.
expect_json 0 "$missed == []" "$@" --seeds 1..100 --warnings-as-errors
expect_json 0 "$missed == []" "$@" --seeds 1..1000 --nodes 1 --profile calm
finish
