#!/bin/sh
# file_faults.sh RAFTSIM - the record log of the C SDK survives power losses. With a bug in it, the default campaign fails, and the
# shrunk scenario shows the cause. Each opt-in fault breaks one node and spares another.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
edit "$root/sdk/c/template/node.c" undeclared.c 's/HOST_STRICT_NAMES\|HOST_GARBAGE\|HOST_FILE_ERRORS/0/g'

# sample NAME [SCRIPT]... - builds NAME.so from the C template, with the sed scripts applied to its record log. The node
# declares no opt-in fault.
sample() {
    name=$1
    shift
    mkdir -p "$name/raftsim"
    edit "$root/sdk/c/include/raftsim/record_log.h" "$name/raftsim/record_log.h" "$@"
    library "$work/undeclared.c" "$name.so" -Og -I"$name" -I"$root/sdk/c/include"
}

# finds NAME [OPTION]... - a campaign fails, and its shrunk scenario, which is left in `shrunk.scn`, reproduces that.
finds() {
    name=$1
    shift
    rm -rf raftsim-out
    exits 1 run --node "./$name.so" --seeds 1..3000 -j 1 "$@"
    cp raftsim-out/*.scn shrunk.scn
    expect 0 "reproduced the expected" replay shrunk.scn --node "./$name.so"
}

# ---- the default model ----

sample correct
expect_json 0 'summary.sometimes["torn write in a crash"] > 100' run --node ./correct.so --seeds 1..200 --profile crashy --sometimes
exits 0 run --node ./correct.so --seeds 201..300 --profile crashy --set strict-names=on --set garbage=on
for seed in 1 2 3 4 5 6; do
    exits 0 run --node ./correct.so --seed $seed --profile crashy --set garbage=on --export "run-$seed.scn"
    exits 0 replay "run-$seed.scn" --node ./correct.so
done
cat run-?.scn >runs
matches runs 'tear n[0-9] write [0-9]+ sector [0-9]+ garbage'

sample intolerant 's/result = host->truncate(host, log->file, intact)/result = -EBADMSG/'
finds intolerant
matches shrunk.scn 'tear n[0-9] write [0-9]+'
matches shrunk.scn '# .*loses [0-9]+ writes? \(wal bytes [0-9]+\.\.[0-9]+'
has shrunk.scn "torn writes"

# A record is one write, and this node dies only if the log ends inside a record of a plausible size.
sample whole 's/if (size > contents->size - end - RECORD_HEADER_SIZE) break;/if (size > contents->size - end - RECORD_HEADER_SIZE) { if (size >= 32 \&\& size < 60000 \&\& (size - 32) % 80 == 0) abort(); break; }/'
finds whole
matches shrunk.scn 'tear n[0-9] write ([0-9]+|in progress) from sector [0-9]+'

# A kill alone does that too, if a node without power losses gets file errors, and the correct log survives it.
edit undeclared.c killed.c 's/\.level = 2,/& .requirements = HOST_NO_POWER_LOSS,/'
library killed.c killed.so -Og -Iwhole -I"$root/sdk/c/include"
exits 0 run --node ./killed.so --profile crashy --seeds 1..100
edit killed.c errors.c 's/\.capabilities = /&HOST_FILE_ERRORS | /'
library errors.c killed.so -Og -Iwhole -I"$root/sdk/c/include"
# A full disk also cuts a record short, so this takes the first run without one.
search 1000 '.circumstances | tostring | contains("disk-error") | not' --node ./killed.so --profile crashy
finds killed --profile crashy --seeds "$seed..$seed"
matches shrunk.scn 'tear n[0-9] write in progress from sector [0-9]+'
lacks shrunk.scn "rules out"
library killed.c spared.so -Og -I"$root/sdk/c/include"
grep -v '^expect' shrunk.scn >case.scn
expect 0 "of the write in progress" replay case.scn --node ./spared.so --trace

sample renames_first '/result = host->sync(host, file);/d' \
    's/^    host->close(host, result < 0 ? file.*/    if (result >= 0) result = host->sync(host, file);\n&/'
# The power must fail within a compaction, which about one default seed in 1,500 does.
finds renames_first --profile crashy --set compact-after=2 --check committed-durability
matches shrunk.scn 'tear n[0-9] write'

sample trusting '/result = host->sync(host, log->file);/d'
finds trusting
has shrunk.scn "still unsynced"

# The core's own storage code: an unsynced mark is only a problem if a kill leaves it to the next start.
exits 1 run --node mutant:ST09 --seeds 1..20000 -j 1 --out killed
tr '\n' ' ' <"$(echo killed/*.scn)" >statements
matches statements 'set disk files.*interrupt n[0-9] write [0-9] kill.*interrupt n[0-9] write [0-9] power-loss'

# ---- opt-in faults ----

sample nameless 's/result : record_log_sync_name(log)/result : 0/'
exits 0 run --node ./nameless.so --seeds 1..50 --profile crashy
finds nameless --set strict-names=on
has shrunk.scn "set strict-names on"

# The log is data/wal. Both nodes sync the root for the name of data, but only one of them syncs data for the name of the log.
sample misplaced 's/slash ? directory : "."/"."/'
edit undeclared.c nested.c 's|"wal"|"data/wal"|' \
    's|^static void recover(struct node \*n) {|& struct host *h = n->sim.host; h->mkdir(h, "data/"); h->sync_directory(h, "data/..");|'
library nested.c nested.so -Og -I"$root/sdk/c/include"
library nested.c misplaced.so -Og -Imisplaced -I"$root/sdk/c/include"
exits 0 run --node ./nested.so --seeds 1..50 --profile crashy --set strict-names=on
exits 0 run --node ./misplaced.so --seeds 1..50 --profile crashy
finds misplaced --set strict-names=on

sample unrepaired '/!host->all_syncs_succeeded/d'
library "$data/careful.c" unrepaired.so -Og -Iunrepaired -I"$root/sdk/c/template" -I"$root/sdk/c/include"
finds unrepaired --set file-errors=on
matches shrunk.scn 'disk n[0-9] fail sync'
library "$data/careful.c" careful.so -Og -I"$root/sdk/c/template" -I"$root/sdk/c/include"
expect_json 0 'summary.sometimes | .["write fails"] > 20 and .["disk full"] > 20' \
    run --node ./careful.so --seeds 1..200 --profile crashy --set file-errors=on --sometimes

# This log takes a short count for success.
sample hasty 's/return raftsim_write_all(log->host, \(.*\));/return log->host->pwrite(log->host, \1) < 0 ? -EIO : 0;/'
library "$data/careful.c" hasty.so -Og -Ihasty -I"$root/sdk/c/template" -I"$root/sdk/c/include"
finds hasty --set file-errors=on --check all,-progress # A follower that has lost an acknowledged entry can also stall its leader.
matches shrunk.scn 'disk n[0-9] full.* free [0-9]+'

finds correct --set file-corruption=on --check committed-durability
matches shrunk.scn 'corrupt n[0-9] sector'
matches shrunk.scn 'Faults needed: [^.]*corruption'
for setting in file-errors file-corruption; do expect 2 "--set $setting: only a node of host.h" run --seed 1 --set $setting=on; done
# No check blames a step for a corruption that follows it, so each finding replays as a scenario.
for seed in $(seq 30); do
    "$raftsim" run --node ./correct.so --seed "$seed" --profile mixed --set file-corruption=on --no-shrink --export run.scn >out 2>&1 ||
        exits 0 replay run.scn --node ./correct.so
done

# scenario STATEMENT... - the statements follow the election of n1.
scenario() { printf '%s\n' 'mode manual' 'set file-errors on' 'timeout n1' settle "$@" >case.scn; }

scenario 'disk n1 fail write' 'propose n1 "x"'
expect 1 "FileError: cannot write: Input/output error" replay case.scn --node ./correct.so
scenario 'disk n1 full' 'propose n1 "x"'
expect 1 "cannot write: No space left on device" replay case.scn --node ./correct.so
expect 0 "skip" replay "$root/scenarios/storage/sectors.scn" --node ./correct.so

# A node that refuses a corrupt file is gone for good, and the others go on.
sample refusing 's/^    if (intact < log->recovered.size) result.*/    if (intact < log->recovered.size) host->exit(host);/'
scenario 'crash n3' 'corrupt n3 sector 1 bit 70' 'propose n1 "x"' settle 'expect acknowledged "x"'
expect 0 "hits wal bytes 0.." replay case.scn --node ./refusing.so --trace
prints "n3 has lost its term and vote permanently"
exits 0 replay case.scn --node ./correct.so --trace
lacks out permanently

# ---- limits ----

sample leaking 's/^    log->file = host->open(host, path, HOST_CREATE);/    for (int i = 0; i < 300; i++)&/'
expect 1 "(a call has failed at raftsim's limit of 256 open files)" run --node ./leaking.so --seed 1 --no-shrink

# Any later finding names the limit: a panic in another event, a stall, and a crash of the process.
sample growing 's/^    log->file = host->open(host, path, HOST_CREATE);/& host->truncate(host, log->file, 1u << 31);/'
for failure in 'n->sim.host->panic(n->sim.host, "late", "late")' return 'abort()'; do
    edit undeclared.c failing.c "s/^    (void)id;/$failure;/"
    library failing.c failing.so -O0 -Igrowing -I"$root/sdk/c/include"
    "$raftsim" run --node ./failing.so --seed 1 --steps 50 --no-shrink --format json >out 2>err
    holds 'finding.text | endswith("limit of 256 MiB in one file)")'
done
finish
