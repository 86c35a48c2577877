#!/bin/sh
# opt_in_faults.sh RAFTSIM - the output names the opt-in faults that are off, and a node that declares one gets it by default.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

undeclare='s/HOST_STRICT_NAMES\|HOST_GARBAGE\|HOST_FILE_ERRORS/0/g'
# The template declares all opt-in faults but corruption.
template declared
template undeclared "$undeclare"

# ---- the faults that are off ----

all='faults that are off: strict-names, garbage, file-errors, file-corruption (enable with run --set NAME=on, or declare'
expect 0 "$all HOST_STRICT_NAMES, HOST_GARBAGE, HOST_FILE_ERRORS, HOST_FILE_CORRUPTION)" run --node ./undeclared.so --seed 1 -v
expect 0 ", 4 disk faults (-v lists them)" run --node ./undeclared.so --seed 1
expect 0 "$all" check-node ./undeclared.so -v
expect 0 'faults that are off: file-corruption (' check-node ./declared.so -v
expect 0 'off: garbage, file-corruption (enable with run --set NAME=on, or declare HOST_FILE_CORRUPTION)' \
    run --node ./declared.so --seed 1 --set garbage=off -v
expect_json 0 'summary.faults_off == ["strict-names", "file-errors", "file-corruption"]' run --node ./undeclared.so --seed 1 --set garbage=on
expect_json 0 'summary | has("faults_off") | not' run --seed 1 --level 2
mv out built-in.json
exits 0 merge built-in.json
lacks out 'faults that are off'

for shard in 1 2; do
    exits 0 run --node ./declared.so --seeds 1..4 --shard $shard/2 --set garbage=off --keep-going --format json
    mv out $shard.json
done
expect_json 0 'summary.faults_off == ["garbage", "file-corruption"]' merge 1.json 2.json
expect 0 'faults that are off: garbage, file-corruption (' merge 1.json 2.json

# ---- declared faults ----

for seed in $(seq 30); do
    exits 0 run --node ./declared.so --seed "$seed" --profile crashy --steps 400 --export "run-$seed.scn"
done
exits 0 replay run-*.scn --node ./declared.so
equal "$(grep -l 'set strict-names on' run-*.scn | wc -l)" 30 "the runs with strict names"
with_errors=$(grep -l 'set file-errors on' run-*.scn | wc -l)
if [ "$with_errors" -lt 5 ] || [ "$with_errors" -gt 25 ]; then fail "$with_errors of 30 runs have file errors"; fi

# The leader sends an entry while it writes it. If the write fails, it drops the entry, and later reuses its index.
reuses_index='/^static void append(/,/^}/s/^    persist(n, last(n));/    replicate_to_all(n);\
    n->scratch.size = 0;\
    add_state(n, last(n));\
    if (record_log_append(\&n->wal, n->scratch.bytes, n->scratch.size) < 0) n->log.size -= sizeof *e;\
    else raftsim_check(\&n->sim, record_log_sync(\&n->wal), "sync");/'
# A next index beyond the dropped entry would make it read past its log, which is undefined behaviour.
template reusing "$reuses_index" 's/^    const bool is_compacted = /    n->next[peer] = min(n->next[peer], last(n) + 1);\n&/'
exits 1 run --node ./reusing.so --seeds 1..3000 --out reusing
cat reusing/*.scn >shrunk.scn
matches shrunk.scn 'disk n[0-9] (fail write|full)'
expect 0 "reproduced the expected violation" replay shrunk.scn --node ./reusing.so
exits 1 replay reusing/*.run
exits 0 run --node ./reusing.so --seeds 1..80 --set file-errors=off

# The record log takes a corrupt record for a torn tail.
template corruptible 's/HOST_FILE_ERRORS/& | HOST_FILE_CORRUPTION/'
exits 1 run --node ./corruptible.so --seeds 1..3000 --out corruptible -v
lacks out 'faults that are off'
cat corruptible/*.scn >shrunk.scn
matches shrunk.scn 'corrupt n[0-9] sector'

# ---- a panic over a file error ----

scenario() { printf '%s\n' 'mode manual' 'set file-errors on' 'timeout n1' settle "$@" >case.scn; }

# The template continues its event after the panic, but nothing of that takes effect.
for fault in 'fail write' 'fail sync' full; do
    scenario "disk n1 $fault" 'propose n1 "x"' settle 'expect down n1' 'expect last n2 1/1'
    expect 0 "the node exits over a file error" replay case.scn --node ./declared.so --trace
    expect 1 "FileError" replay case.scn --node ./undeclared.so
done

# ---- read errors ----

# The error waits for the restart, and no probe uses it up. The second start then finds the log intact.
scenario 'propose n1 "x"' settle 'disk n2 fail read' 'crash n2' 'restart n2' settle 'expect down n2' 'restart n2' settle 'expect last n2 1/2'
expect 0 "the node exits over a file error" replay case.scn --node ./declared.so --trace
expect 1 "FileError" replay case.scn --node ./undeclared.so
scenario 'disk n2 fail read 2' 'crash n2' 'restart n2' settle 'expect not down n2' 'crash n2' 'restart n2' settle 'expect down n2'
exits 0 replay case.scn --node ./declared.so

# This node takes a log that it cannot read for an empty one.
mkdir -p deaf/raftsim
edit "$root/sdk/c/include/raftsim/sdk.h" deaf/raftsim/sdk.h 's/^    return size < 0 ? (int)size : 0;/    return 0;/'
cp "$root/sdk/c/include/raftsim/record_log.h" deaf/raftsim
library declared.c deaf.so -Og -Ideaf
exits 1 run --node ./deaf.so --seeds 1..3000 --out deaf
cat deaf/*.scn >shrunk.scn
matches shrunk.scn 'disk n[0-9] fail read'
exits 0 run --node ./deaf.so --seeds 1..80 --set file-errors=off

# ---- other panics ----

scenario 'disk n1 full' 'propose n1 "x"' settle
# Another panic is a finding, even if it follows an error. So is an error that raftsim has not injected.
template confused 's/^    raftsim_check(&n->sim, record_log_append(.*/    if (record_log_append(\&n->wal, n->scratch.bytes, n->scratch.size) < 0) raftsim_panic(\&n->sim, "null index");/'
expect 1 "null index" replay case.scn --node ./confused.so
template inventing 's/^static void compact(void \*node) {$/&\n    raftsim_check(node, -EIO, "invent");/'
expect 1 "cannot invent" run --node ./inventing.so --seeds 1..20 --no-shrink
finish
