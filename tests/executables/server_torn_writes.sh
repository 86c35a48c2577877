#!/bin/sh
# server_torn_writes.sh RAFTSIM - evidence and shrinking begin with the crashes that lost data, and unfinished shrinking is kept.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require script
program torn "$programs/store.c" -DTORN_TAIL
program stuck "$programs/store.c" -DSTUCK
program correct "$programs/store.c"
for name in torn stuck correct; do
    printf '%s\n' "server = ./$name" "client = ./$name client" 'election-timeout = 1s' >$name.server
done

# scenario STATEMENTS - prints a scenario for one node, in which a first write precedes these statements.
scenario() { echo "cluster 1;set election-timeout 1s..2s;run 1s;put n1 k1 v1;run 9s;$1" | tr ';' '\n'; }
# restarts COUNT - prints the statements of so many crashes that lose nothing.
restarts() { for _ in $(seq "$1"); do printf 'crash n1;restart n1;run 200ms;'; done; }

# The torn write precedes the lost one, and more crashes follow than the evidence has room for.
tear='sync n1 hang until 10200ms;put n1 k1 v2;run 100ms;tear n1 write 1 sector 1;crash n1 keep 1;run 200ms;restart n1;run 200ms'
scenario "$tear;$(restarts 20)put n1 k1 v3;run 200ms;$(restarts 20)liveness" >torn.scn
exits 0 replay torn.scn --node correct.server
expect 1 'lost write' replay torn.scn --node torn.server
prints 'n1 crashed, and lost unsynced changes of its files: journal'

# This tear needs no statement of its input, whose other times would not fit.
exits 0 shrink torn.scn --node torn.server -j 1 -o short.scn
[ "$(grep -c '^at ' short.scn)" -le 10 ] || fail "the scenario stays long: $(cat short.scn)"
has short.scn 'at 6s put'
lacks err 'cut short'
expect 1 'lost write' replay short.scn --node torn.server --expect pass
exits 0 replay short.scn --node correct.server --expect pass

# has_shrunk - lets the shrinker work for a moment, and leaves it stopped, so that it cannot finish unseen.
has_shrunk() {
    child=$(children "$(cat shrinker)") || return 1
    kill -CONT "$child" && sleep 0.05 && kill -STOP "$child" && sleep 0.2
    grep -qE 'shrinking: [0-9] of' background.out
}

# SIGTERM keeps the scenario of a stall, although no replay has confirmed it yet.
scenario "$(restarts 3)liveness" >stuck.scn
export raftsim
start script -qec "echo \$\$ >shrinker; exec \"\$raftsim\" shrink stuck.scn --node stuck.server -j 1 -o draft.scn" /dev/null
wait_for test -s shrinker
until has_shrunk; do kill -0 "$pid" || break; done # On a busy machine, this takes longer than wait_for allows.
kill -TERM "$(cat shrinker)"
ends_with 130
prints 'shrinking was cut short; continue with:'
has draft.scn 'No replay with the full limit of a stall has confirmed this scenario'
[ "$(grep -c '^at ' draft.scn)" -le 9 ] || fail "the work is lost: $(wc -l <draft.scn) lines"
finish
