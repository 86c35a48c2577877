#!/bin/sh
# threads_rpc.sh RAFTSIM - the connections and timers of threads.hpp keep their promises under the faults of the network and across
# restarts, and a panic or an exception in any thread is a finding.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require c++

command_exits 0 c++ -std=c++17 -shared -fPIC -I"$root/include" -I"$root/sdk/c/include" -I"$root/sdk/cpp/include" \
    "$nodes/rpc_node.cpp" -o rpc.so

# Packets overtake each other, but none is lost.
printf '%s\n' 'cluster 3' 'set latency 1ms..5ms' 'run 200ms' >calm.scn
expect 0 'a connection was reset' replay --node ./rpc.so calm.scn --trace
lacks out 'a connection broke early'

printf '%s\n' 'cluster 3' 'set latency 1ms..2ms' 'faults loss 3% duplicate 20% delay 3%' 'run 1s' 'crash n2' \
    'restart n2' 'run 2s' >faults.scn
expect 0 'a connection broke early' replay --node ./rpc.so faults.scn --trace
exits 0 replay --node ./rpc.so faults.scn --seeds 1..10

# A disconnect breaks only the connection to that peer, and long before its timeout. A shutdown may block.
printf '%s\n' 'cluster 3' 'set latency 20ms..20ms' 'run 5ms' 'disconnect n1 from n3' 'run 10ms' >reset.scn
expect 0 'has lost n3' replay --node ./rpc.so reset.scn --trace
lacks out 'a connection broke early'
printf '%s\n' 'disconnect n1 from n2' 'run 10ms' 'shutdown n1' 'run 3ms' 'expect not down n1' 'run 3ms' 'expect down n1' >>reset.scn
expect 0 'a connection broke early' replay --node ./rpc.so reset.scn --trace

export PANIC=1
expect 1 'own kind: own message' replay --node ./rpc.so calm.scn
prints 'Caller::run'
export THROW=1
expect 1 'std::range_error: out of luck' replay --node ./rpc.so calm.scn
prints 'Caller::run'
finish
