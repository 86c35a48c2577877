#!/bin/sh
# machine_timestamps.sh RAFTSIM - a command has the wall clock of the leader that appended it, whichever node applies it first.
# A store may measure durations with these timestamps, but not with a clock of its own.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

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

# idle NAME NOW ACTION - builds NAME.so, a queue that performs the action if a command comes more than an hour after the previous one,
# according to the expression NOW in seconds. No run lasts that long. The time is not saved, so only its effect can differ.
idle() {
    edit "$root/examples/machine/queue.c" "$1.c" 's/^struct queue {/struct queue {\n    long long used;/' \
        "s/^    unsigned job;/&\n    long long now = $2;\n    if (q->used != 0 \&\& now - q->used > 3600) $3;\n    q->used = now;/"
    library "$1.c" "$1.so" -include time.h
}
monotonic='({ struct timespec t; clock_gettime(CLOCK_MONOTONIC, \&t); t.tv_sec + 1; })'
idle wall 'time(0)' 'q->count = 0'
idle monotonic "$monotonic" 'q->count = 0'
idle harmless 'time(0)' 'if (now > 2147483647) __builtin_trap()'
library "$root/examples/machine/leases.c" leases.so # Its leases expire by the timestamps.
for call in wall:time monotonic:clock_gettime; do
    expect 1 " ${call#*:}()" check-machine "./${call%:*}.so"
    expect 1 " ${call#*:}()" run --machine "./${call%:*}.so" --seeds 1..5 --no-shrink
done
expect 1 " time()" run --machine ./wall.so --node ./hosted.so --seeds 1..5 --no-shrink
for store in leases harmless; do
    exits 0 check-machine ./$store.so
    expect 0 "50 passed" run --machine ./$store.so --seeds 1..50
done
finish
