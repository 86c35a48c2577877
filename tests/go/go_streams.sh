#!/bin/sh
# go_streams.sh RAFTSIM - the connections of Host.Dial and of package net give the results of TCP on Linux, and keep their bytes intact under
# all faults. The node is in sdk/go/tests/streams. sdk/go/tests/goroutines/connections.txt shows their packets.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
quick_go_builds

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/tests/streams" .
(cd streams && go run raftsim/cmd/buildnode -o ../node.so && go build -o ../native ./native) || { fail "the build"; exit 1; }

./native >linux || fail "the cases fail on Linux"
has linux '= done'
printf 'cluster 1\nrun 100ms\n' >one.scn
command_exits 0 env CASES=1 "$raftsim" replay one.scn --node ./node.so
grep '^= ' err | diff linux - >&2 || fail "the results differ from those of Linux"
prints 'address n2:7: the host is not a node of the cluster, such as n1 or 192.0.2.1' 'address 1:7: the host is not' \
    'address n0:7: the host is not' 'address n1: missing port' 'address n1:echo: invalid port'

# The same cases run as an executable, which may exit if it is a setup.
if [ "$(uname -m)" = x86_64 ]; then
    printf '%s\n' 'setup = ./native' 'server = sleep infinity' 'client = sleep infinity' 'election-timeout = 1s' >native.server
    printf 'cluster 1\nrun 20s\n' >long.scn
    exits 0 replay long.scn --node native.server --trace --format json
    query '.[].log[]?' | diff linux - >&2 || fail "the results of the executable differ from those of Linux"
fi

# probe CODE NAME TEXT...
probe() {
    command_exits "$1" env PROBE="$2" "$raftsim" replay two.scn --node ./node.so
    shift 2
    prints "$@"
}
printf 'cluster 2\nrun 1s\nisolate n2\nrun 30s\n' >two.scn
probe 1 nettest '--- PASS: nettest (' 'os.Exit'
equal "$(grep -c -e '--- PASS: nettest/' err)" 11 "the tests of nettest that pass"
probe 0 addresses '192.0.2.2:1: connect: connection refused' '192.0.2.1 reaches 192.0.2.2:2' 'reaches 192.0.2.2:80' \
    '127.0.0.1:80: connect: connection refused' 'address family not supported' 'cannot assign requested address' \
    '[127.0.0.1/8 192.0.2.1/24]' 'lookup n2: no such host' '192.0.2.2:3: connect: connection refused' \
    '127.0.0.1:3: connect: connection refused' 'lookup example.invalid: no such host' '192.0.2.3:80: connect: no route to host'
probe 0 finalizers 'finalizers that have run: 0'
probe 0 mux 'node 1 serves n1 init once' 'node 2 serves n2 init once'
probe 0 shutdown closed:
equal "$(grep -c -F 'closed: [0 1 2 3 4 5 6 7 8 9 10 11]' err)" 4 "the servers that close their oldest connection first"
probe 0 pool 'node 2 gets a new object' 'node 2 then gets its own'
probe 0 private 'node 1 has 11' 'node 2 has 12'
probe 0 weak 'the target lives: true'
probe 0 keep-alive 'read: connection timed out'
probe 1 udp 'unsupported call: net.ListenPacket; it is not simulated'
for shared in socket channel; do probe 1 $shared 'all nodes share the package variables'; done

# Without crashes, each of the four echoes completes in both directions.
printf 'cluster 2\nset split-writes on\nfaults loss 10%% duplicate 10%% delay 5%%\nrun 120s\n' >lossy.scn
exits 0 replay lossy.scn --node ./node.so --seeds 1..5
equal "$(grep -c '^= echo' err)" 40 "the complete echoes"

printf 'cluster 3\nfaults loss 5%% duplicate 5%% delay 5%% crash 2%% pause 1%% partition 2%% reset 2%%\nrun 5s\n' >faults.scn
for DISCONNECTS in '' 1; do
    export DISCONNECTS
    exits 0 replay faults.scn --node ./node.so --seeds 1..5
    prints 'echo of 300 bytes' 'echo of 12000 bytes' 'echo of 1100000 bytes'
done
is_full || finish

# Campaigns split writes, and shrinking keeps that only for a bug that needs it.
set -- run --node ./node.so --nodes 2 --check all,-progress --steps 500 -j 1
export BUG
for BUG in one-read half-at-deadline; do
    expect 1 'split writes to connections' "$@" --seeds 1..300
    exits 0 "$@" --seeds 1..10 --set split-writes=off
done
BUG=any-message
expect 1 'Faults in this scenario' "$@" --seeds 1..10 --set split-writes=on
lacks out 'split writes to connections'
finish
