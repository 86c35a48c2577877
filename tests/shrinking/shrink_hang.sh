#!/bin/sh
# shrink_hang.sh RAFTSIM - shrinking keeps to its time limit even if the node hangs.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

build_node hanging
exits 1 run --node ./hanging.so --hang-after 1 --no-shrink
command_exits 3 timeout -k 1 20 "$raftsim" shrink --time 1s raftsim-out/*-hung.run
has err "replay exceeded the time limit"

# Ctrl-C is not reported as that limit.
start "$raftsim" shrink raftsim-out/*-hung.run
wait_for children "$pid" >/dev/null
kill -INT "$pid"
ends_with 130
has err "shrinking was interrupted"
finish
