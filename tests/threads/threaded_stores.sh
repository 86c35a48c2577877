#!/bin/sh
# threaded_stores.sh RAFTSIM - a state machine with threads, globals and the C library's files passes, and each mistake in it is found.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

library "$nodes/writer_store.c" writer.so
exits 0 check-machine ./writer.so
exits 0 run --machine ./writer.so --seeds "1..$(is_full && echo 30 || echo 6)" --profile crashy --check-determinism
exercised node.so "${CC:-cc}" "$nodes/posix_exercise.c"
exits 0 run --node ./node.so --machine ./writer.so --seeds 1..2 --steps 300

# finds MACRO SIGNATURE [--no-shrink] - a campaign finds the mistake, and its shrunk scenario shows it again.
finds() {
    library "$nodes/writer_store.c" wrong.so "-D$1"
    rm -rf raftsim-out
    expect_json 1 "finding.signature | test(\"^$2\")" run --machine ./wrong.so --seeds 1..1000 --steps 300 --profile crashy ${3:+"$3"}
    [ -n "${3:-}" ] || still_fails raftsim-out/*.scn
}
is_full || quickly=--no-shrink
finds RETURNS_EARLY machine-state/durable-command-lost
finds READS_THE_CLOCK machine-reply/wrong-reply "${quickly:-}"
finds FORGETS_TO_SIGNAL machine-state/panicked/call-blocks "${quickly:-}"
finds WRITER_ABORTS machine-state/panicked/abort
prints 'write_changes'
expect 1 'the state machine panicked with abort' check-machine ./wrong.so

library "$nodes/writer_store.c" wrong.so -DDRAW_ABORTS
expect_json 1 'finding.kind == "aborted"' run --machine ./wrong.so --no-shrink

# The CPU time of many short processes is no busy loop, although each of them runs one thread without a switch.
library "$nodes/writer_store.c" slow.so -DDRAW_IS_SLOW
printf '%s\n' 'cluster 1' 'mode manual' 'timeout n1' settle 'propose n1 "1"' settle >restarts.scn
for _ in 1 2 $(is_full && echo 3 4 5); do printf 'crash n1\nrestart n1\n'; done >>restarts.scn # Each restart draws eight queries.
exits 0 replay restarts.scn --node raft --machine ./slow.so

# Machines without files use the other functions of machine.h, and the memory that raftsim reserves.
build_node threaded_leases leases.so
build_node threaded_leases_model leases_model.so
exits 0 run --machine ./leases.so --model ./leases_model.so --seeds 1..5
build_node opens_undeclared_file opens.so
expect 1 'a state machine has files only with open() and applied()' run --machine ./opens.so --no-shrink
finish
