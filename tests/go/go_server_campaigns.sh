#!/bin/sh
# go_server_campaigns.sh RAFTSIM - campaigns find the bugs of sdk/go/tests/server that imitate public reports, and shrink each to a
# short scenario. The correct server passes with each kind of driver.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc
quick_go_builds

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/tests/server" . && cp "$root/sdk/go/example/raft.go" server && cd server || exit 1
go run raftsim/cmd/buildnode || { fail "the build"; exit 1; }
set -- --node ./libnode.so

exits 0 run "$@" --seeds 1..300
for variant in HEARTBEATS=1 DRIVER=plain DRIVER=ordered DRIVER=disk-faults; do
    command_exits 0 env "$variant" "$raftsim" run "$@" --seeds 1..100
done

export BUG
while read -r BUG code signature; do
    rm -rf raftsim-out
    expect "$code" "$signature" run "$@" --seeds 1..3000 --no-shrink
    exits 0 shrink raftsim-out/*.run "$@" -o short.scn
    count=$(sed -n 's/ statements instead of .*//p' out err)
    [ "$count" -le 30 ] || fail "the scenario of $BUG is long: $(cat short.scn)"
    still_fails short.scn "$@"
done <<'END'
repeated-forward 1 key-value/
late-reply 1 key-value/
early-condition 1 key-value/
skipped-at-stop 1 key-value/
no-deadline 3 progress/
END
finish
