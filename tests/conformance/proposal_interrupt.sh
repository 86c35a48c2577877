#!/bin/sh
# proposal_interrupt.sh RAFTSIM - check-node --propose shows its progress on a terminal, and proposes nothing after Ctrl-C.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require script

build_node template
start env --default-signal=INT "$raftsim" check-node ./template.so --propose --seeds 1..100000000
wait_for children "$pid" >/dev/null
kill -INT "$pid"
ends_with 130
is_empty out

export raftsim
# shellcheck disable=SC2016 # The shell that script starts expands them.
start script -qec 'echo $$ >search; exec "$raftsim" check-node ./template.so --propose --seeds 1..100000000' /dev/null
wait_for grep -qE 'trying [0-9]+ flags: [0-9]+ of 100000000 seeds' background.out
kill -INT "$(cat search)"
ends_with 130
finish
