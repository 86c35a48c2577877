#!/bin/sh
# released_servers.sh RAFTSIM - what each release has saved for a store, an executable or a Go server with a bug still shows that bug.
#
# For each bug, released/COMMIT/servers has the saved run, the shrunk scenario and the test that `keep` has saved.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 go cc
[ "$(uname -m)" = x86_64 ] || skip 'executables need x86-64'
quick_go_builds

# release COMMIT - selects the files of the release, and enters a directory for it.
release() {
    released=$root/tests/compat/released/$1
    mkdir -p "$work/$1" && cd "$work/$1" || exit 1
}

# stays_red NAME NODE SIGNATURE - the kept test fails with its signature.
stays_red() { expect 1 "$3" replay "$released/servers/$1-kept.scn" --node "$2" --format json; }

# reproduces NAME NODE SIGNATURE - so do the saved run and the shrunk scenario, which is itself a kept test from 0.12.0 on.
reproduces() {
    stays_red "$@"
    expect 1 "$3" replay "$released/servers/$1.run" --node "$2" --format json
    if grep -q '^kept ' "$released/servers/$1.scn"; then
        expect 1 "$3" replay "$released/servers/$1.scn" --node "$2" --format json
    else
        expect 0 'reproduced the expected violation' replay "$released/servers/$1.scn" --node "$2"
    fi
}

# opens NAME NODE - these two files repeat one run, which depends on the version of the server's runtime.
opens() {
    for file in "$1.run" "$1.scn"; do
        "$raftsim" replay "$released/servers/$file" --node "$2" >out 2>err
        case $? in 0 | 1 | 3) ;; *) fail "$file does not open: $(cat err)" ;; esac
    done
}

# This store of host.h includes the C template. Two variables select its bug.
tar -xzf "$root/tests/compat/released/3a06f157/template.tar.gz" c/node.c
library "$data/kv_store.c" kv_store.so -O0 -I"$root/sdk/c/include" -Ic
for commit in e3e6a047 b1f9f759 3ba52132 3a06f157 97df766b; do
    release $commit
    cp ../kv_store.so .
    export STORE='' BUG=''
    exits 0 replay "$released/servers/stale-get-kept.scn" --node ./kv_store.so
    STORE=plain BUG=stale-get
    reproduces stale-get ./kv_store.so key-value/not-linearizable
    [ -e "$released/servers/watch-skips-snapshot.run" ] || continue
    STORE='' BUG=''
    exits 0 replay "$released/servers/watch-skips-snapshot-kept.scn" --node ./kv_store.so
    BUG=watch-skips-snapshot
    reproduces watch-skips-snapshot ./kv_store.so key-value/watch-skips-change
done

# This executable never syncs. Its source is the same from 3ba52132 to 97df766b.
for commit in e3e6a047 b1f9f759 3ba52132; do
    release $commit
    tar -xzf "$released/executables.tar.gz" tests/executables/programs/store.c
    ${CC:-cc} -w -pthread -Dfsync=isatty tests/executables/programs/store.c -o unsynced
    cp "$root/tests/compat/released/3a06f157/servers/unsynced.server" .
    reproduces unsynced unsynced.server key-value/not-linearizable
done
for commit in 3a06f157 97df766b; do
    released=$root/tests/compat/released/$commit
    reproduces unsynced unsynced.server key-value/not-linearizable
done

# This is the server of `new-node server`, whose leader answers a get from its own copy.
for commit in e3e6a047 b1f9f759; do
    release $commit
    tar -xzf "$released/sample-server.tar.gz"
    cp server/server.py correct.py
    apply_patch local_read --directory server
    stays_red local-read server/sample.server key-value/not-linearizable
    opens local-read server/sample.server
done

# This client has an operation of its own, with an assertion.
release b1f9f759
tar -xzf "$released/own-operations.tar.gz"
cp correct.py own/server.py
exits 0 replay "$released/servers/short-values-kept.scn" --node own/sample.server
apply_patch short_values --directory own
stays_red short-values own/sample.server 'a long value has changed'
opens short-values own/sample.server

# This server has a decoder, and its client offers checksum, leave and join. Two of its descriptions select a bug.
release 3ba52132
tar -xzf "$released/members.tar.gz"
for name in skips-entry dies-leaving stale-vote; do exits 0 replay "$released/servers/$name-kept.scn" --node members/correct.server --seed 1; done
stays_red skips-entry members/skips-entry.server state-machine-safety/checksum-differs
opens skips-entry members/skips-entry.server
stays_red dies-leaving members/dies-leaving.server panic/panicked/status-3
opens dies-leaving members/dies-leaving.server
apply_patch stale_vote --directory members
stays_red stale-vote members/correct.server leader-completeness/grants-stale-log
opens stale-vote members/correct.server

# This Go server finds the current SDK beside it, and so needs the changelog's upgrade step.
release e3e6a047
mkdir go && cd go && cp -R "$root/sdk/go/raftsim" . && tar -xzf "$released/server.tar.gz" && cd server || exit 1
command_exits 0 go mod edit -go=1.27.0
command_exits 0 go run raftsim/cmd/buildnode
BUG=late-reply
stays_red late-reply ./libnode.so key-value/revision-goes-back
opens late-reply ./libnode.so
finish
