#!/bin/sh
# weak_guarantees.sh RAFTSIM - campaigns find a store that syncs too little of a mapping or relies on the order of a directory, and the
# shrunk scenario keeps only the setting that it needs.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

# needs MACHINE FAULT OTHER_FAULT
needs() {
    expect 1 "$2" run --machine "$1" --profile crashy --seeds 1..100 --steps 300 -j 1
    lacks out "$3"
}
ranges='mappings synced only in the given range' order='unsorted directories'

library "$nodes/mapped_store.c" whole.so '-DSYNCED=sizeof*data'
exits 0 run --machine ./whole.so --profile crashy --seeds 1..10 --steps 300 -j 1
library "$nodes/mapped_store.c" page.so -DSYNCED=1
needs ./page.so "$ranges" "$order"
exits 0 run --machine ./page.so --profile crashy --seeds 1..10 --steps 300 -j 1 --set range-syncs=off
library "$nodes/mapped_store.c" dots.so '-DSYNCED=sizeof*data' -DEXPECTS_DOT_FIRST
needs ./dots.so "$order" "$ranges"
finish
