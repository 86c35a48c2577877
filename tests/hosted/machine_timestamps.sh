#!/bin/sh
# machine_timestamps.sh RAFTSIM - a command has the wall clock of the leader that appended it, whichever node applies it first.
# also: sanitizers
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"

# The reply is the timestamp in hours since the start of the run.
edit "$root/examples/machine/queue.c" hours.c \
    's/^    unsigned job;/&\n    return snprintf(reply, max, "%d", (int)((c->time_us \/ 1000000 - 1735689600) \/ 3600));/'
library hours.c hours.so
library "$root/sdk/c/template/node.c" hosted.so -O0 -I"$root/sdk/c/include"

# stamped HOURS NODE [OPTION]... - the scenario in `statements` gives "pop" that timestamp.
stamped() {
    { printf '%s\n' 'mode manual' 'set pre-vote off' 'set check-quorum off' 'clock n1 wall forward 3600s' 'clock n2 wall forward 7200s' 'timeout n1' settle
        cat statements
        echo "expect reply \"pop\" \"$1\""; } >case.scn
    shift
    expect 0 "1 passed" replay case.scn --machine ./hours.so --node "$@"
}

# The clock of the leader jumps before the command is committed. Without its log, only the time of the apply is known.
printf '%s\n' 'propose n1 "pop"' 'clock n1 wall forward 36000s' settle >statements
stamped 1 raft
stamped 1 ./hosted.so
stamped 11 raft --level 1
stamped 11 ./hosted.so --level 1

# The next leader commits the command.
printf '%s\n' 'propose n1 "pop"' 'deliver n1 -> n2' 'crash n1' 'timeout n2' settle 'propose n2 "push 1"' settle >statements
stamped 1 raft
stamped 1 ./hosted.so

# The command is lost, and proposed again.
printf '%s\n' 'partition {n1} {n2 n3}' 'propose n1 "pop"' 'timeout n2' settle 'propose n2 "pop"' settle >statements
stamped 2 raft
stamped 2 ./hosted.so
finish
