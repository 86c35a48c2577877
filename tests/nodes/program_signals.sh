#!/bin/sh
# program_signals.sh RAFTSIM - no process of a node's program outlives raftsim, not even a descendant that ignores signals.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh disable=SC2016,SC2317
. "$(dirname "$0")/../lib.sh"

are_gone() {
    while read -r process; do ! grep -qs '^State:.[^Z]' "/proc/$process/status" || return 1; done <pids
}

let_nodes_write
cp "$root/tests/nodes/programs/mock.sh" .
export ON_TIMER='trap "" INT TERM HUP; sleep 600 & echo $! >>pids; : >hanging; wait'
expect 1 hung run --node ./mock.sh --seed 1 --no-shrink --hang-after 1s
wait_for are_gone
for signal in INT:130 KILL:137; do
    rm hanging
    start env --default-signal=INT "$raftsim" run --node ./mock.sh
    wait_for test -e hanging
    kill -s "${signal%:*}" "$pid"
    ends_with "${signal#*:}"
    wait_for are_gone
done
finish
