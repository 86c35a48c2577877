#!/bin/sh
# socket_calls.sh RAFTSIM - the sockets of a node with threads behave as on Linux, and its TCP survives the faults of the network.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

${CC:-cc} -c -fPIC -w "$nodes/socket_cases.c" -o cases.o
behaves_as_on_linux cases "${CC:-cc}" cases.o

library "$nodes/socket_store.c" store.so
expect 0 '20 passed' run --node ./store.so --nodes 2 --seeds 1..20 --steps 500 --check-determinism --no-shrink -j 1
finish
