#!/bin/sh
# torn_pages.sh RAFTSIM - a kill cuts the writes of the C library only between pages, a store can rule out torn pages and an interrupted
# creation, and its findings name their cause.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
store=$nodes/page_store.c

printf '%s\n' 'cluster 1' 'mode manual' 'timeout n1' settle 'propose n1 "put 1"' settle 'crash n1' \
    'interrupt n1 store kill undo 2 short' 'restart n1' >kill.scn
library "$store" small.so -DASSUMES=MACHINE_NO_CREATION_CRASH
exits 0 replay kill.scn --node raft --machine ./small.so
library "$store" long.so -DBYTES=8192
expect 1 'lost state bytes 4096..8192 of the write in progress' replay kill.scn --node raft --machine ./long.so

# A power loss tears a page, unless the setting or the declaration gives the disk large sectors.
crashy='--steps 500 --profile crashy'
# shellcheck disable=SC2086 # The options are words.
{
    expect 1 'the file is torn' run --machine ./small.so $crashy --no-shrink
    matches out 'crashed; for its store that was a power loss'
    lacks out 'lost no write'
    lacks out MACHINE_NO_CREATION_CRASH
    exits 0 run --machine ./small.so --seeds 1..30 $crashy --set large-sectors=on
    library "$store" store.so
    exits 0 run --machine ./store.so --seeds 1..30 $crashy
    exits 0 check-machine ./store.so
    expect 1 'the file is torn' run --machine ./long.so $crashy --set large-sectors=on --no-shrink
}
exits 0 run --machine ./small.so --seed 1 --steps 100 --set large-sectors=on --export run.scn
has run.scn 'set large-sectors on'

printf '%s\n' 'cluster 1' 'mode manual' 'crash n1' 'interrupt n1 store kill undo 2' 'restart n1' >creation.scn
exits 0 replay creation.scn --node raft --machine ./store.so
library "$store" creating.so -DASSUMES=MACHINE_LARGE_SECTORS
expect 1 'a crash interrupted the open() that created the store' replay creation.scn --node raft --machine ./creating.so
prints 'declare MACHINE_NO_CREATION_CRASH'
library "$store" unknown.so -DASSUMES=32
rejects 'expected a sum of enum machine_support' run --machine ./unknown.so

edit kill.scn power.scn 's/kill undo 2 short/power-loss/'
build_node syncs_ranges ranges.so
expect 1 'lost state bytes 0..4096 (sync_file_range() makes nothing durable)' replay power.scn --node raft --machine ./ranges.so

# The same rule holds for the files of a node.
exercised node.so "${CC:-cc}" "$nodes/page_exercise.c"
# The seeds after the twentieth run only until a kill has cut a write.
for seed in $(seq 200); do
    exits 0 run --node ./node.so --seed "$seed" --steps 1000 --profile crashy --trace
    cat out >>traces
    if [ "$seed" -ge 20 ] && grep -q 'pages bytes [0-9.]* of the write in progress' traces; then break; fi
done
has traces 'sync_file_range() makes nothing durable'
grep -o 'pages bytes [0-9.]* of the write in progress' traces >cuts || fail 'no kill has cut a write'
equal "$(grep -cvE ' (4096|8192)\.\.' cuts)" 0 'the cuts inside a page'
finish
