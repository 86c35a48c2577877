#!/bin/sh
# server_go_loops.sh RAFTSIM - a goroutine that loops around a select lets the others run, after the same number of laps in each run.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require go
for mode in exe $(is_full && echo pie); do
    command_exits 0 go build -buildmode="$mode" -o selecting "$programs/selecting.go"
    describe ./selecting && simulate wait.scn && has simulated laps
    mv simulated first && simulate wait.scn
    cmp first simulated || fail "the number of laps varies in mode $mode"
done
finish
