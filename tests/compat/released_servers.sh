#!/bin/sh
# released_servers.sh RAFTSIM - the stores, executables and Go servers of each release still work, and their findings still reproduce.
#
# For each bug, released/COMMIT/servers has the saved run, the shrunk scenario and the test that `keep` has saved.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 go cc
[ "$(uname -m)" = x86_64 ] || skip 'executables need x86-64'
quick_go_builds

# stays_red NAME NODE SIGNATURE - the kept test fails with its signature.
stays_red() { expect 1 "$3" replay "$released/servers/$1-kept.scn" --node "$2" --format json; }

# reproduces NAME NODE SIGNATURE - so do the saved run and the shrunk scenario.
reproduces() {
    stays_red "$@"
    expect 1 "$3" replay "$released/servers/$1.run" --node "$2" --format json
    expect 0 'reproduced the expected violation' replay "$released/servers/$1.scn" --node "$2"
}

# opens NAME NODE - these two files repeat one run, which depends on the version of the server's runtime.
opens() {
    for file in "$1.run" "$1.scn"; do
        "$raftsim" replay "$released/servers/$file" --node "$2" >out 2>err
        case $? in 0 | 1 | 3) ;; *) fail "$file does not open: $(cat err)" ;; esac
    done
}

for release in e3e6a047 b1f9f759 3ba52132; do
    released=$root/tests/compat/released/$release
    mkdir "$work/$release" && cd "$work/$release" || exit 1
    for archive in libraries executables projects; do tar -xzf "$released/$archive.tar.gz"; done

    unset STORE BUG
    ${CC:-cc} -shared -fPIC -w -Iinclude -Isdk/c/include -Isdk/c/template tests/data/kv_store.c -o kv_store.so
    exits 0 run --node ./kv_store.so --seeds 1..20
    exits 0 replay "$released/servers/stale-get-kept.scn" "$released/servers/watch-skips-snapshot-kept.scn" --node ./kv_store.so
    export STORE=plain BUG=stale-get
    reproduces stale-get ./kv_store.so key-value/not-linearizable
    STORE='' BUG=watch-skips-snapshot
    reproduces watch-skips-snapshot ./kv_store.so key-value/watch-skips-change

    ${CC:-cc} -w -pthread -Dfsync=isatty tests/executables/programs/store.c -o unsynced
    printf '%s\n' 'server = ./unsynced' 'client = ./unsynced client' 'election-timeout = 1s' >unsynced.server
    reproduces unsynced unsynced.server key-value/not-linearizable

    # The project of `new-node server` has a description, and a client that uses raftsim_client.
    expect 0 '1 passed' run --node server/sample.server --nodes 3 --seed 1 --steps 300
    cp server/server.py correct.py
    apply_patch local_read --directory server
    # The last release that has saved this finding is 0.9.0.
    [ -e "$released/servers/local-read.run" ] || released=$root/tests/compat/released/b1f9f759
    stays_red local-read server/sample.server key-value/not-linearizable
    opens local-read server/sample.server
done

released=$root/tests/compat/released/3a06f157
export STORE=plain BUG=stale-get
reproduces stale-get ./kv_store.so key-value/not-linearizable
cp "$released/servers/unsynced.server" .
reproduces unsynced unsynced.server key-value/not-linearizable

# This client of 0.9.0 has an operation of its own, with an assertion.
cd "$work/b1f9f759" && released=$root/tests/compat/released/b1f9f759 || exit 1
tar -xzf "$released/own-operations.tar.gz"
cp correct.py own/server.py
exits 0 replay "$released/servers/short-values-kept.scn" --node own/sample.server
apply_patch short_values --directory own
stays_red short-values own/sample.server 'a long value has changed'
opens short-values own/sample.server

# This server of 0.10.0 has a decoder, and its client offers checksum, leave and join. Two of its descriptions select a bug.
cd "$work/3ba52132" && released=$root/tests/compat/released/3ba52132 || exit 1
tar -xzf "$released/members.tar.gz"
expect 0 'held in the decoded messages' run --node members/correct.server --nodes 3 --seed 1 --steps 300 --profile replacement
prints 'comparison of checksums' ', join ' ', leave '
for name in skips-entry dies-leaving stale-vote; do exits 0 replay "$released/servers/$name-kept.scn" --node members/correct.server --seed 1; done
stays_red skips-entry members/skips-entry.server state-machine-safety/checksum-differs
opens skips-entry members/skips-entry.server
stays_red dies-leaving members/dies-leaving.server panic/panicked/status-3
opens dies-leaving members/dies-leaving.server
apply_patch stale_vote --directory members
stays_red stale-vote members/correct.server leader-completeness/grants-stale-log
opens stale-vote members/correct.server

# driver RELEASE SDK - the Go server of the release passes with that SDK, and its bug fails the test that 0.8.0 has kept.
driver() {
    cd "$work" && rm -rf driver && mkdir driver && cd driver || exit 1
    cp -R "$2" . && tar -xzf "$root/tests/compat/released/$1/server.tar.gz" && cd server || exit 1
    command_exits 0 go run raftsim/cmd/buildnode
    BUG=''
    exits 0 run --node ./libnode.so --seeds 1..3
    BUG=late-reply released=$root/tests/compat/released/e3e6a047
    stays_red late-reply ./libnode.so key-value/revision-goes-back
    opens late-reply ./libnode.so
}
for release in e3e6a047 b1f9f759 3ba52132; do
    driver $release "$root/sdk/go/raftsim"
    if is_full; then driver $release "$work/$release/go/raftsim"; fi
done
finish
