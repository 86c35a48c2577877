#!/bin/sh
# event_calls.sh RAFTSIM - epoll, poll, select, eventfd, timerfd, pipes and socketpair give a node with threads the same results as the
# real kernel, also through their fortified aliases.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

${CC:-cc} -c -fPIC -w -O0 "$nodes/event_calls.c" -o plain.o
behaves_as_on_linux plain "${CC:-cc}" plain.o -pthread
${CC:-cc} -c -fPIC -w -O1 -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 "$nodes/event_calls.c" -o fortified.o
behaves_as_on_linux fortified "${CC:-cc}" fortified.o -pthread

export CASE
library "$nodes/event_limits.c" limits.so "$nodes/printing_node.c"
printf '%s\n' 'cluster 1' 'run 1s' 'clock n1 wall back 60s' 'run 70s' >jump.scn
CASE=absolute
simulate ./limits.so jump.scn
has simulated 'waited 62 s'
CASE=relative
simulate ./limits.so jump.scn
has simulated 'waited 2 s'
for CASE in sendto connect; do expect 1 "unsupported call: $CASE; the sockets of socketpair" replay printing.scn --node ./limits.so; done
CASE=stdio
expect 1 'unsupported call: stdio on a pipe or socket' replay printing.scn --node ./limits.so
finish
