#!/bin/sh
# pre_vote_requirements.sh RAFTSIM - a node may require that pre-vote is equal at all nodes, or that it is always on.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# picky NAME DECLARATION - builds NAME.so from the C template. It panics if the sender of a packet has another pre_vote.
picky() {
    template "$1" 's/^    uint64_t term, commit;$/    uint64_t term, commit, pre_vote;/' \
        's/^    m.term = n->term;/& m.pre_vote = n->sim.config.pre_vote;/' \
        's/^    memcpy(&m, bytes, sizeof m);/& if (m.pre_vote != n->sim.config.pre_vote) raftsim_panic(\&n->sim, "unequal");/' \
        "s/^    .capabilities = /$2/"
}
picky undeclared '& HOST_PRE_VOTE | '
picky equal '.requirements = HOST_EQUAL_PRE_VOTE, &'

expect 1 unequal run --node ./undeclared.so --seeds 1..200 --no-shrink
expect 0 ", pre-vote equal," run --node ./equal.so --seeds 1..200
rejects "--set pre-vote=n1: './equal.so' requires pre-vote=on" run --node ./equal.so --set pre-vote=n1
for value in on off; do
    expect 1 unequal run --node ./undeclared.so --upgrade ./undeclared.so --set pre-vote=$value --seeds 1..200 --no-shrink
    exits 0 run --node ./equal.so --upgrade ./equal.so --set pre-vote=$value --seeds 1..100
done
for seed in $(seq 20); do exits 0 run --node ./equal.so --seed "$seed" --steps 10 --export "run-$seed.scn"; done
cat run-*.scn >runs
matches runs '^set pre-vote on'
[ "$(grep -c '^set pre-vote on' runs)" -lt 20 ] || fail "pre-vote is never off"

printf '%s\n' 'cluster 3' 'mode manual' 'set pre-vote on' 'set n3 pre-vote off' 'timeout n1' settle >mixed.scn
expect 1 unequal replay mixed.scn --node ./undeclared.so
expect 0 "needs pre-vote on some nodes only" replay mixed.scn --node ./equal.so

# This core does not declare the capability, and fails if it is asked to run without pre-vote.
edit "$root/raft/host/core.c" always.c 's/HOST_PRE_VOTE | //' 's/^    .level = 3,/& .requirements = HOST_ALWAYS_PRE_VOTE,/' \
    's/^    raftsim_init(.*/& assert(config->pre_vote);/'
library always.c always.so -O0 -I"$root/sdk/c/include" -I"$root/raft/host" -I"$root/raft" "$root"/raft/*.c
expect 0 ", pre-vote on," run --node ./always.so --seeds 1..50
exits 0 run --node ./always.so --upgrade ./always.so --seeds 1..30
rejects "requires pre-vote=on" run --node ./always.so --upgrade ./always.so --set pre-vote=off
expect 0 "needs pre-vote on some nodes only" replay mixed.scn --node ./always.so
exits 0 check-node ./always.so
lacks out "needs pre-vote"
lacks out "without pre-vote"
lacks out HOST_PRE_VOTE
exits 0 check-node --known-bugs ./always.so
lacks out "needs pre-vote"
lacks out "without pre-vote"
finish
