#!/bin/sh
# run.sh RAFTSIM - the Go template passes its acceptance test, and the SDK translates all of host.h.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require go cc
node=./libnode.so source=node.go build='go build -buildmode=c-shared -o libnode.so' runner='go test .'
quick_go_builds

cmp "$root/include/raftsim/host.h" "$sdk/raftsim/host.h" || fail "copy include/raftsim/host.h to sdk/go/raftsim"
accept_template

# A campaign keeps the build that it has loaded, in its workers and in the main process.
builds
start "$raftsim" run --node $node --time 1s -j 1
wait_for children "$pid" >/dev/null
: >$node
ends_with 0

# `go test .` caches results, and cannot see that raftsim reads the scenarios.
if is_full; then
    succeeds go test .
    printf 'cluster 3\nmode manual\nexpect leader n1\n' >scenarios/wrong.scn
    command_exits 1 go test .
    prints wrong.scn
    command_exits 1 env RAFTSIM=no-such-program go test .
    prints 'cannot run raftsim' 'set RAFTSIM'
fi

rm ./*.go
cp "$sdk"/tests/probe/*.go .
builds
link_with_fake_host "${CC:-cc}" driver "$root/sdk/tests/event_driver.c"
succeeds ./driver $node $((1 << 40))
sed 's/ ([^ ]*\/\([a-z]*\.go\):[1-9][0-9]*)$/ (\1:LINE)/' out | diff "$sdk/tests/probe/expected.txt" - || fail "the calls differ"

command_exits 0 env PROBE=files "$raftsim" replay "$sdk/tests/files.scn" --node $node --trace
prints 'synced 42' 'recovered ["rewritten" "synced"]' 'repaired ["one"]'
command_exits 0 env PROBE=helpers "$raftsim" replay "$sdk/tests/helpers.scn" --node $node
prints '1 passed'
command_exits 0 env PROBE=helpers "$raftsim" replay "$sdk/tests/helpers.scn" --node $node --trace
command_exits 1 env PROBE=fault "$raftsim" run --node $node --seed 1
prints 'panic/panicked/startFaulty:-invalid-memory-address' 'scenario: '
command_exits 1 env PROBE=fault "$raftsim" replay "$sdk/tests/files.scn" --node $node --trace
prints 'violation panic' 'main.startFaulty'
command_exits 2 env PROBE=no-reader "$raftsim" run --node $node
prints 'declares reads, but has no read'
command_exits 2 env PROBE=no-next-indexes "$raftsim" run --node $node
prints 'needs raftsim.NextIndexReporter'
command_exits 2 env PROBE=no-recovery "$raftsim" run --node $node
prints 'needs raftsim.RecoveryReporter'
command_exits 2 env PROBE=no-shutdown "$raftsim" run --node $node
prints 'needs raftsim.ShutdownHandler'
command_exits 2 env PROBE=unregistered "$raftsim" run --node $node
prints 'no init function calls raftsim.Register'
finish
