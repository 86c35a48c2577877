#!/bin/sh
# disturbances.sh RAFTSIM - one disturbance of a calm cluster costs no needless election, and a member that has missed an election
# catches up. maintenance.sh has the restart of a follower.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

mkdir objects
(cd objects && cp "$root"/raft/*.c . && rm example.c && core_cc -c ./*.c)

# core NAME SCRIPT... - builds NAME.so from the core's adapter, edited by the sed scripts.
core() {
    name=$1
    shift
    edit "$root/raft/host/core.c" "$name.c" "$@"
    core_cc -shared -I"$root/raft/host" -I"$root/sdk/c/include" "$name.c" objects/*.o -o "$name.so"
}

# finds NAME CODE CHECK - the default campaign finds a violation of the check in NAME.so, and its shrunk scenario reproduces that.
finds() {
    expect_json "$2" "finding.signature | startswith(\"$3\")" run --node "./$1.so" --seeds 1..3000 -j 1 --out "$1"
    expect 0 "reproduced the expected violation" replay "$1"/*.scn
}

scenario() {
    printf '%s\n' 'cluster 3' 'set pre-vote on' 'set check-quorum on' 'workload rate 20/s clients 1' 'run 2s' "$@" >s.scn
    exits 0 replay s.scn --node hosted:raft
}

# ---- a transfer ----

# A leader that was elected on request forgets its first heartbeat timer, so its election timer is still running.
core late_timer 's/^struct node {/&\n    uint64_t requested_term;/' \
    's/^    assert(m.source == from.*/&\n    if (m.type == RAFT_TIMEOUT_NOW) ((struct node *)node)->requested_term = m.term + 1;/' \
    's/^    if (e->timer == RAFT_TIMER_HEARTBEAT)/    if (e->timer == RAFT_TIMER_HEARTBEAT \&\& n->requested_term == n->raft.term) n->requested_term = 0;\n    else if (e->timer == RAFT_TIMER_HEARTBEAT)/'
printf '%s\n' 'cluster 5' 'run 2s' 'liveness transfer n2' >s.scn
exits 0 replay s.scn --node hosted:raft --seeds 1..10
expect 1 "the leadership had just been transferred" replay s.scn --node ./late_timer.so --seeds 1..10
finds late_timer 1 stability/election-after-transfer

# ---- a removal ----

# This node believes a later term that a node outside its configuration asks about.
core believes 's/^    assert(m.source == from.*/&\n    const struct raft *r = \&((struct node *)node)->raft;\
    if (m.type == RAFT_PREVOTE \&\& r->role == RAFT_LEADER \&\& !((r->members.voters | r->members.outgoing | r->members.learners) >> from \& 1))\
        m = (struct raft_message){RAFT_VOTE_REPLY, m.source, m.target, .term = m.term + 1};/' \
    's/^         (const uint8_t \*)bytes + head, size - head);/         (const uint8_t *)bytes + head, m.type == RAFT_VOTE_REPLY ? 0 : size - head);/'
scenario 'liveness remove 1'
expect 1 "after the request to remove n" replay s.scn --node ./believes.so
finds believes 1 stability/election-after-removal
scenario 'finally remove leader' liveness
expect 0 "reconfigure" replay s.scn --node hosted:raft --trace

# ---- a slow disk ----

# This leader sends no heartbeat while a follower that it hears has left its entries unacknowledged for some heartbeats.
core waits 's/^struct node {/&\n    unsigned waited[64];\n    uint64_t stuck[64];/' \
    's/^    assert(m.source == from.*/&\n    ((struct node *)node)->stuck[from] = m.type == RAFT_APPEND_REPLY;/' \
    's/^    assert(id == TIMER);/&\n    struct node *n = node;\
    for (int i = 1; i < 64 \&\& i <= n->sim.config.node_count \&\& n->raft.role == RAFT_LEADER; i++) {\
        n->waited[i] = n->raft.members.voters >> i \& 1 \&\& n->stuck[i] \&\& n->raft.peers[i].match < n->raft.commit ? n->waited[i] + 1 : 0;\
        if (n->waited[i] > 8 \&\& n->waited[i] < 20) return n->sim.host->set_timer(n->sim.host, TIMER, n->sim.config.heartbeat_us);\
    }/'
scenario 'finally slow n1' 'finally slow n2' liveness
exits 0 replay s.scn --node hosted:raft --seeds 1..10
expect 1 "was slow, but the leader did not need that node" replay s.scn --node ./waits.so --seeds 1..10
finds waits 1 stability/leader-disrupted

# ---- an election while a member is away ----

# A leader that is elected again keeps the match indexes of the nodes that have not voted for it.
template stale 's/^        n->match\[peer\] = 0;/        if (n->votes \& bit(peer)) n->match[peer] = 0;/'
# It also stalls the member when that returns, which would otherwise end the campaign.
exits 1 run --node ./stale.so --seeds 1..3000 --check commit-quorum --no-shrink -j 1
prints commit-quorum/too-few-copies

# This leader gives up on a learner that has not answered soon after its election.
core neglects 's/^struct node {/&\n    uint64_t led_term, led_us, unheard;/' \
    's/^    assert(m.source == from.*/&\n    ((struct node *)node)->unheard \&= ~((uint64_t)1 << from);/' \
    's/^    char label\[PACKET_LABEL_SIZE\] = "";/    if (n->raft.role == RAFT_LEADER \&\& n->led_term != n->raft.term)\
        n->led_term = n->raft.term, n->led_us = raftsim_now(\&n->sim), n->unheard = n->raft.members.learners;\
    if (n->raft.role == RAFT_LEADER \&\& (n->unheard \& n->raft.members.learners) >> m->target \& 1 \&\&\
        raftsim_now(\&n->sim) - n->led_us > n->sim.config.election_min_us) return;\n&/'
printf '%s\n' 'cluster 3' 'spare n4' 'run 2s' 'add learner n4' 'run 1s' 'finally round isolation' 'finally away n4' liveness >s.scn
exits 0 replay s.scn --node hosted:raft
expect 3 "learner n4" replay s.scn --node ./neglects.so
finds neglects 3 progress
finish
