#!/bin/sh
# server_go_loops.sh RAFTSIM - a goroutine that loops around a select lets the others run, after the same number of laps in each run.
# A stripped program has its names, too.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require go
for mode in exe $(is_full && echo pie); do
    for flags in '' '-s -w' $(is_full && echo -linkmode=external); do
        [ "$flags" != -linkmode=external ] || flags="-s -w $flags"
        command_exits 0 go build -buildmode="$mode" -ldflags="$flags" -o selecting "$programs/selecting.go"
        describe ./selecting && simulate wait.scn && has simulated laps
        equal "$(cat err)" '' "the warnings in mode $mode with '$flags'"
        mv simulated first && simulate wait.scn
        cmp first simulated || fail "the number of laps varies in mode $mode with '$flags'"
    done
done

# lld writes the addresses of a position-independent program only into its relocations.
if is_full; then
    require ld.lld-22
    mkdir linker && ln -s "$(command -v ld.lld-22)" linker/ld.lld
    command_exits 0 go build -buildmode=pie -ldflags="-s -w -linkmode=external -extldflags '-B$work/linker -fuse-ld=lld'" -o selecting "$programs/selecting.go"
    simulate wait.scn && has simulated laps
fi

# This program has text relocations, so the dynamic linker changes the protection of its code.
command_exits 0 go build -ldflags='-s -w -linkmode=external -extldflags=-pie' -o selecting "$programs/selecting.go"
readelf --dynamic selecting >dynamic && has dynamic TEXTREL
simulate wait.scn && has simulated laps

# The last build is stripped. Earlier releases did not stall such a program at its locks.
describe './selecting lock'
printf '%s\n' 'cluster 1' 'set kernel-model linux' 'run 100ms' 'stall n1 7ms in "main.lock"' 'run 1s' >stall.scn
simulate stall.scn && has simulated 'us in main.lock'
sed -i /kernel-model/d stall.scn && simulate stall.scn
equal "$(grep -c 'us in main.lock' simulated)" 0 'the stalls without the setting'
finish
