#!/bin/sh
# first_index.sh RAFTSIM - a node may start its log at a high index. It is checked as any other, and reports show its own indexes.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# sample NAME FIRST [SCRIPT]... - builds NAME.so from the C template, with that first index.
sample() {
    name=$1 first=$2
    shift 2
    template "$name" "s/^    .level = 2,/& .variations = HOST_FIRST_INDEX, .first_index = ${first}ull,/" \
        's/^    recover(n);/    n->base = n->commit = config->impl->first_index - 1;\n&/' "$@"
}
signed=2147483640 unsigned=4294967288

sample correct $unsigned
exits 0 run --node ./correct.so --seeds 1..60
exits 0 run --node ./correct.so+kv --seeds 1..20 --level 0
exits 0 check-node ./correct.so
sample highest 4503599627370496
exits 0 run --node ./highest.so --seeds 1..20

for first in 0 4503599627370497; do
    sample "invalid$first" $first
    rejects 'its first_index must be from 1 to 2^52' run --node "./invalid$first.so"
done
expect 2 'declares the same' run --node './correct.so->./highest.so'

# ---- an index in 32 bits ----

parse='s/^        memcpy(&saved, record.bytes, sizeof saved);/&\n        if (saved.is_snapshot) saved.index = (TYPE)saved.index;/'
stop='s/^            replace_from(n, saved.index, /            if (saved.index <= n->base || saved.index > last(n) + 1) return;\n&/'
sample signed $signed "$parse" "$stop" 's/TYPE/int32_t/'
sample unsigned $unsigned "$parse" "$stop" 's/TYPE/uint32_t/'
expect 1 "which is no index of a log that starts at $signed" run --node ./signed.so --seeds 1..100
expect 1 "which is no index of a log that starts at $unsigned" run --node ./unsigned.so --seeds 1..100

# ---- reports ----

# No index in the finding, its evidence or its table of logs is counted from 1.
set -- run --node hosted:C01+high-indexes --nodes 3 --profile split --steps 500 --set batch-max=1
expect_json 1 "finding.fields.index >= $unsigned" "$@" --seeds 1..3000 --no-shrink
exits 1 "$@" --seed "$(query finding.seed)"
cp out finding
exits 1 replay "$(sed -n 's/^  scenario: *//p' finding)" --expect pass
matches out "index +42949[0-9]{5} "
! grep -E '(index|entry|commit|applied|up to) [0-9]{1,9}\b' finding out || fail "an index is counted from 1"

# Scenarios count entries from 1, so that they hold for every node.
printf '%s\n' 'cluster 3' 'mode manual' 'timeout n1' settle 'expect commit n1 1' 'expect commit n1 2' >count.scn
expect 1 "their entry 1 has the index $unsigned" replay count.scn --node ./correct.so --trace
prints "commits $unsigned" 'count.scn:6'
finish
