#!/bin/sh
# runtime_digests.sh RAFTSIM [--rewrite] - two executables, a Go node and a Java node have the digests of runtimes.golden.
# None of these runs depends on the version of a C library or of a language's runtime.
# shellcheck source=tests/digests/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 go javac java
[ "$(uname -m)" = x86_64 ] || skip 'executables need x86-64'
quick_go_builds

# shellcheck disable=SC2086 # CC may have several words.
command_exits 0 ${CC:-cc} -w -static -nostdlib -fno-stack-protector "$root/tests/executables/programs/bare_store.c" -o bare
printf '%s\n' 'server = ./bare' 'client = ./bare client' 'election-timeout = 1s' 'voters = 1' 'requires = no-file-errors' >bare.server
digest bare.server 13 --nodes 3 --steps 500

# The decoder runs outside the simulation, and its result depends only on the packets.
cp "$root"/tests/executables/programs/bare_raft* .
# shellcheck disable=SC2086 # CC may have several words.
command_exits 0 ${CC:-cc} -w -static -nostdlib -fno-stack-protector bare_raft.c -o bare_raft
digest bare_raft.server 13 --nodes 3 --steps 500
holds 'summary | .decodes_messages and .sometimes["election won"] > 0'
digest bare_raft.server 4 --nodes 3 --profile replacement
holds 'summary.sometimes["member replaced"] > 0'
digest bare_raft.server 1 --nodes 3 --profile fill
holds 'summary.sometimes["full store read after its restart"] > 0'

exits 0 new-node go go
(cd go && command_exits 0 go build -buildmode=c-shared -o libnode.so)
digest go/libnode.so 13

exits 0 new-node java java
command_exits 0 javac -J-XX:TieredStopAtLevel=1 -d java/target/classes java/src/main/java/*/*.java
digest java/node.sh 6 --steps 500
compare_with runtimes
