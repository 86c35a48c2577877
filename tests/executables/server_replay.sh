#!/bin/sh
# server_replay.sh RAFTSIM - an executable with a decoder passes a scenario, which finds a wrong vote in its messages.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3
[ "$(uname -m)" = x86_64 ] || skip 'executables need x86-64'
cp "$root"/tests/executables/programs/bare_raft* .

# shellcheck disable=SC2086 # CC may have several words.
build() { command_exits 0 ${CC:-cc} -w -static -nostdlib -fno-stack-protector "$1" -o bare_raft; }

build bare_raft.c
expect 0 '1 passed' replay bare_raft.scn --node bare_raft.server --trace
prints 'n3 -> n2 vote term ' 'join n3 via n2 succeeds'

edit bare_raft.c careless.c 's/ || !is_up_to_date) return/) return/'
build careless.c
expect 1 'leader-completeness/grants-stale-log' replay bare_raft.scn --node bare_raft.server
finish
