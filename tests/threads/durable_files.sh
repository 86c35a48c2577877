#!/bin/sh
# durable_files.sh RAFTSIM - exactly the calls that POSIX calls durable survive a power loss, a sync blocks only its thread, and the
# faults of the disk reach errno.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"
library "$nodes/durable_files.c" node.so "$nodes/printing_node.c"

# after FAULT CRASH - simulates the node with these two statements.
after() {
    printf '%s\n' 'cluster 1' 'set strict-names on' 'set file-errors on' 'set schedules off' 'run 400ms' "$1" 'run 1s' "$2" \
        'restart n1' 'run 1s' >crash.scn
    simulate ./node.so crash.scn
}

synced='fdatasync O_SYNC O_DSYNC RWF_DSYNC fflush+fsync MS_SYNC'
after '' 'crash n1'
has simulated "kept: fsync $synced synced-name."
equal "$(head -n 4 simulated | tr '\n' ,)" 'another thread runs,a file is synced,another thread runs,a directory is synced,' 'the order'
lacks simulated fails

# A crash of the process loses only the buffers of stdio.
after '' 'crash n1 keep 1000'
has simulated "kept: fsync $synced close sync_file_range fflush MS_ASYNC synced-name unsynced-name."

for call in write sync; do
    after "disk n1 fail $call" 'crash n1'
    has simulated 'fsync fails: Input/output error'
    has simulated "kept: $synced synced-name."
done
finish
