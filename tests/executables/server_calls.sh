#!/bin/sh
# server_calls.sh RAFTSIM - an executable passes the cases for files, event loops and sockets that nodes with threads pass.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/file_cases/cases.sh
. "$root/tests/threads/file_cases/cases.sh"
nodes=$root/tests/threads/nodes

for name in event_calls socket_cases; do
    program $name.o -c "$nodes/$name.c"
    program native -DAS_PROGRAM "$nodes/printing_node.c" $name.o
    program server -DAS_PROGRAM "$nodes/printing_node.c" $name.o "$programs/stay.c"
    mkdir $name && (cd $name && ../native >../real)
    describe ./server && simulate wait.scn
    diff real simulated >&2 || fail "$name prints other results than on Linux"
done

# A simulated process inherits no variable, so the statements are in a file.
statements() {
    STATEMENTS=$(printf '%s\n' "$1" | grep '^[a-z]' | sed 's/; /\n/g' | tee statements)
    export STATEMENTS
}
program native -DAS_PROGRAM "$nodes/file_cases.c"
program server -DAS_SERVER "$nodes/file_cases.c"
describe ./server
check_files native test.server
check_system_calls native test.server
compare_with_file test.server failed_disk_syncs
finish
