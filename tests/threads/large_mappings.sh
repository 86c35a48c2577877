#!/bin/sh
# large_mappings.sh RAFTSIM - a node with threads can map a large sparse file, and learns if the file outgrows the addresses of its mapping.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

library "$nodes/large_mappings.c" large.so "$nodes/printing_node.c"
expect 0 finished replay printing.scn --node ./large.so --trace
export GROWS=1
expect 1 'a file grows beyond 256 MiB in an earlier mapping' replay printing.scn --node ./large.so
finish
