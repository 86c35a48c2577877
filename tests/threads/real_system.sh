#!/bin/sh
# real_system.sh RAFTSIM - a node with threads cannot read or change a real file, and a call that is not simulated is a finding
# that names it. Each attempt is made by the node's own library, and by a shared library that it links.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

echo untouched >real
exec 9<>real
export REAL="$work/real" ATTEMPT
library "$nodes/real_system.c" static.so "$nodes/printing_node.c" -Wl,-z,relro,-z,now -fno-plt
library "$nodes/real_system.c" libattempts.so
library "$nodes/printing_node.c" shared.so -Wl,--no-as-needed "$work/libattempts.so"

# is_refused ATTEMPT CALL ADVICE
is_refused() {
    ATTEMPT=$1
    expect 1 "unsupported call: $2; $3" replay printing.scn --node "$node"
}

for node in ./static.so ./shared.so; do
    ATTEMPT=files
    simulate $node
    equal "$(cat simulated)" "$(printf 'wrote a simulated file of the same name\nfinished')" "the output of $node"
    ATTEMPT=harmless
    simulate $node
    has simulated '3, 1970-01-02 00:00:00 UTC, locale C, fork is absent'

    for attempt in direct pointer syscall; do is_refused $attempt inotify_init1 'raftsim does not simulate it'; done
    prints exercise # The stack names the caller.
    is_refused getaddrinfo getaddrinfo 'a node cannot look up names'
    for call in fork system popen posix_spawnp; do is_refused $call $call 'a node cannot start a process'; done
    is_refused dlopen dlopen 'a node cannot load a library'
    for call in freopen glob mount; do is_refused $call $call 'raftsim does not simulate it'; done

    ATTEMPT=constructor-socket
    rejects 'unsupported call: socket' replay printing.scn --node $node
    ATTEMPT=constructor-file
    rejects 'there is no disk yet' replay printing.scn --node $node
done

equal "$(cat real)" untouched 'the real file'
for name in spawned link moved; do [ ! -e $name ] || fail "a node has created the real file $name"; done
finish
