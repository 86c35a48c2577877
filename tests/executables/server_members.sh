#!/bin/sh
# server_members.sh RAFTSIM - a member of an executable leaves, is wiped and joins again, and no voter is ever wiped.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 patch jq
for bug in none unknown-leader dies-leaving raises-leaving never-adds; do member_server $bug $bug checksum leave join; done

# scenario NAME LINE... - writes NAME.scn, in which n1 leads and has a write.
scenario() {
    name=$1
    shift
    printf '%s\n' 'cluster 3' 'set stall-limit 10' 'elect n1' 'put n1 k1 v1' 'run 500ms' "$@" >"$name.scn"
}

# n3 misses the addition, and returns under the new member. n2 stops first, because it could depose n1 once it is removed.
scenario whole 'stop n2' 'leave n2 via n1' 'run 500ms' 'stop n3' 'wipe n2' 'join n2 via n1' 'restart n2' 'run 1s' 'elect n2' \
    'restart n3' 'run 1s' liveness
expect 0 '1 passed' replay whole.scn --node members/none.server --trace
prints 'leave n2 via n1 succeeds' 'join n2 via n1 succeeds'
expect 3 'n3 does not catch up' replay whole.scn --node members/unknown-leader.server

# A server may exit when it is removed, but not with the status of a crash.
scenario leader 'leave n1 via n1' 'run 500ms' 'expect down n1'
expect 0 'its supervisor will restart it' replay leader.scn --node members/none.server --trace
expect 1 'exits with status 3' replay leader.scn --node members/dies-leaving.server
expect 1 'KeyError' replay leader.scn --node members/raises-leaving.server

# The liveness phase completes a replacement from each of its steps, also that of the leader.
scenario unknown 'isolate n1' 'leave n1 via n1' 'run 3s' liveness
scenario refused 'leave n3 via n2' 'run 100ms' liveness
scenario wiped 'leave n3 via n1' 'run 500ms' 'stop n3' 'wipe n3' liveness
for name in unknown refused wiped; do
    expect 0 '1 passed' replay $name.scn --node members/none.server --trace
    matches out 'join n[13] via n. succeeds'
done
expect 3 'replacement-fails' replay wiped.scn --node members/never-adds.server
prints 'n3 cannot be replaced: join n3 via'

# refuses TEXT LINE... - the last line is impossible.
refuses() {
    text=$1
    shift
    scenario early "$@"
    expect 1 "$text" replay early.scn --node members/none.server
}
refuses 'the node may be a voter' 'stop n3' 'wipe n3'
refuses 'the node may be a voter' 'isolate n1' 'leave n3 via n1' 'run 3s' 'stop n3' 'wipe n3'
refuses 'has no result yet' 'leave n3 via n1' 'leave n3 via n2'
refuses 'only one node can leave' 'leave n3 via n1' 'run 500ms' 'leave n2 via n1'
refuses 'must leave and be wiped first' 'leave n3 via n1' 'run 500ms' 'join n3 via n1'
printf '%s\n' 'cluster 2' 'elect n1' 'put n1 k1 v1' 'run 500ms' 'leave n2 via n1' >pair.scn
expect 1 'only a cluster of three or more' replay pair.scn --node members/none.server

# The setup of a joining node starts again on an empty disk after a crash.
sed -e '/^\[join\]/a setup = python3 -S -c "import os, time; os.makedirs(\x27a/b\x27); os.sync(); time.sleep(1)"' \
    members/none.server >members/setup.server
scenario setup 'leave n3 via n1' 'run 500ms' 'stop n3' 'wipe n3' 'restart n3' 'run 500ms' 'crash n3 keep 100' 'restart n3' liveness
expect 0 '1 passed' replay setup.scn --node members/setup.server

member_server fixed none
expect 2 'needs an executable with leave and join' run --node members/fixed.server --profile replacement
member_server half none leave
rejects 'needs both operations' run --node members/half.server

if is_full; then
    # Campaigns complete a replacement during the faults, although another node is away, and then elect the new member.
    expect_json 0 'summary.kinds.replacement.reached >= 4 and summary.sometimes["new member elected"] > 0' \
        run --node members/none.server --profile replacement --nodes 3 --seeds 1..8
    search 200 '.signature | startswith("progress/")' --node members/unknown-leader.server
    exits 3 run --node members/unknown-leader.server --seed "$seed" --out shrunk
    matches shrunk/*.scn 'leave [a-z0-9]+ via '
    expect_json 0 'summary.kinds.replacement.reached >= 20' run --node members/none.server --profile replacement --seeds 1..30
fi
finish
