#!/bin/sh
# maintenance.sh RAFTSIM - in the liveness phase, a leader survives the restart of a follower, and removes voters and ends
# its reads meanwhile. A change that leaves the live quorum without a majority is not the node's fault.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

scenario() { printf '%s\n' 'cluster 3' 'workload rate 20/s clients 1' 'run 2s' "$@" >s.scn; }

# ---- a restart ----

# This leader sends only every 64th packet to a follower that has ignored the last 8.
template template
template backoff \
    's/^struct node {/&\n    unsigned ignored[64];/' \
    's/^static void replicate(.*/&\n    if (++n->ignored[peer] > 8 \&\& n->ignored[peer] % 64 != 0) return;/' \
    's/^    memcpy(&m, bytes, sizeof m);/&\n    n->ignored[from] = 0;/'

scenario 'liveness steady'
exits 0 replay s.scn --node ./backoff.so
scenario 'liveness restart n2'
expect 0 "crash n" replay s.scn --node ./template.so --trace
expect 1 "after its restart, although" replay s.scn --node ./backoff.so
prints "received its last packet from"
# A leader with tasks may be waiting for a reply instead, unless it is told of the reset. It must still stay while the follower is down.
edit backoff.c told.c 's/ | HOST_TIMER_RESETS,/, .variations = HOST_TASKS,/'
library told.c told.so -Og -I"$root/sdk/c/include"
expect_json 1 'finding.signature == "stability/election-after-restart"' run --node ./told.so --seeds 1..3000 --no-shrink --out told
edit told.c tasks.c 's/ HOST_DISCONNECTS |//'
library tasks.c tasks.so -Og -I"$root/sdk/c/include"
exits 0 replay s.scn --node ./tasks.so
expect 0 "HOST_DISCONNECTS or no HOST_TASKS" run --node ./tasks.so --seed 1 -v
edit tasks.c blocked.c 's/^static void replicate_to_all(.*/&\n    for (int i = 0; i < 64; i++) if (n->ignored[i] > 8) return;/'
library blocked.c blocked.so -Og -I"$root/sdk/c/include"
expect_json 1 'records("scenario")[0].outcome == "violation"' replay s.scn --node ./blocked.so
expect 1 "was a healthy leader" replay s.scn --node ./blocked.so
# A bare quorum cannot spare a follower.
scenario 'liveness quorum {n1 n2} restart n2'
exits 0 replay s.scn --node ./backoff.so

expect_json 1 'finding.signature == "stability/election-after-restart"' \
    run --node ./backoff.so --profile calm --nodes 3 --steps 50 --seeds 1..500 --out restart
has restart/*.scn "restart n"
expect 0 "reproduced the expected violation of stability" replay restart/*.scn

# ---- removals ----

mkdir objects
(cd objects && cp "$root"/raft/*.c . && rm example.c && core_cc -c ./*.c)

# core NAME SCRIPT... - builds NAME.so from the core's adapter, edited by the sed scripts.
core() {
    name=$1
    shift
    edit "$root/raft/host/core.c" "$name.c" "$@"
    core_cc -shared -I"$root/raft/host" -I"$root/sdk/c/include" "$name.c" objects/*.o -o "$name.so"
}

# A leader that has become the only voter forgets the read that it got before.
core forgets 's/^struct node {/&\n    uint64_t shared_read;/' \
    's/^static void read_state(.*/&\n    struct node *n = node;\n    if (__builtin_popcountll(n->raft.members.voters) > 1) n->shared_read = id;/' \
    's/^        if (!read->is_served)/        if (read->handle == n->shared_read \&\& __builtin_popcountll(n->raft.members.voters) == 1) continue;\n&/'

scenario 'liveness remove 1'
exits 0 replay s.scn --node ./forgets.so
scenario 'liveness remove 99'
exits 0 replay s.scn --node hosted:raft --trace
equal "$(grep -c ' reconfigure ' out)" 2 "the removals from three voters"
expect 1 "got a read while it removed n" replay s.scn --node ./forgets.so
expect 0 "needs membership changes" replay s.scn s.scn --node ./template.so
scenario 'liveness restart n2 transfer n3 remove 2'
exits 0 replay s.scn --node hosted:raft
expect 1 "got a read while it removed n" replay s.scn --node ./forgets.so

# Nothing happens between two removals if a sole voter has no timer, and there are no clients.
core timerless 's/^    assert(id == TIMER);/&\
    const struct raft *r = \&((struct node *)node)->raft;\
    if (r->role == RAFT_LEADER \&\& __builtin_popcountll(r->members.voters) == 1) return;/'
printf '%s\n' 'cluster 2' 'run 2s' 'liveness remove 2' >s.scn
exits 0 replay s.scn --node ./timerless.so

expect_json 1 'finding.signature == "read-completion/dropped-by-removal"' \
    run --node ./forgets.so --profile calm --nodes 3 --steps 50 --seeds 1..500 --out removal
has removal/*.scn "remove "
expect 0 "reproduced the expected violation of read-completion" replay removal/*.scn

# ---- a removal that is refused or ignored ----

# This leader notes that a change is in progress until it commits it, and forgets to clear the note if it is deposed first.
core stuck 's/^struct node {/&\n    uint64_t change_index, change_term;/' \
    's/^static void change(.*/&\n    struct node *n = node;\
    if (n->change_term != 0) return n->sim.host->reply(n->sim.host, id, HOST_REFUSED, n->raft.leader);/' \
    '/^static void change(/,/^}/s/^    request(.*/&\
    if (n->effects.refusal == RAFT_ACCEPTED \&\& n->raft.commit < n->raft.last) n->change_index = n->raft.last, n->change_term = n->raft.term;/' \
    's/^    keep_commands(n, attached, is_chunk ? 0 : size);/&\
    if (n->raft.term == n->change_term \&\& n->raft.commit >= n->change_index) n->change_term = 0;/'
printf '%s\n' 'cluster 3' 'spare n4' 'mode manual' 'timeout n1' settle 'add n4' 'drop all' 'timeout n2' settle 'timeout n1' settle \
    'expect leader n1' 'liveness remove 2' >s.scn
exits 0 replay s.scn --node hosted:raft
expect 3 "it has refused the last request" replay s.scn --node ./stuck.so
expect_json 3 'finding.signature == "progress/voter-not-removed"' run --node ./stuck.so --seeds 1..300 --out stuck
expect 0 "reproduced the expected violation of progress" replay stuck/*.scn

# ignores NAME CONDITION - builds a leader that drops a change without a reply if the condition holds.
ignores() {
    core "$1" 's/^struct node {/&\n    unsigned asked;/' "s/^static void change(.*/&\\n    struct node *n = node;\\n    if (++n->asked, $2) return;/"
}
scenario 'liveness remove 2'
ignores always true
expect 3 "times to remove n" replay s.scn --node ./always.so
ignores pair '__builtin_popcountll(wanted->voters) == 1'
expect 3 "times to remove n" replay s.scn --node ./pair.so
edit s.scn two.scn 's/^cluster 3/&\nset voters-min 2/'
exits 0 replay two.scn --node ./pair.so
# A leader may be busy for long, and may support only joint changes.
ignores busy 'n->asked <= 6'
exits 0 replay s.scn --node ./busy.so --trace
equal "$(grep -c ' reconfigure ' out)" 8 "the requests to a leader that ignores six"
ignores joint '!is_joint'
exits 0 replay s.scn --node ./joint.so

# ---- a cluster without events ----

# Without clients or timers, the clock jumps to the deadline of a stage that a sole voter has already completed.
exits 0 run --node hosted:raft+idle-sole-leader --nodes 1 --set client=0 --seeds 1..30

# ---- learners ----

# This leader never writes to the learner n3, which therefore does not know that it is one.
core neglects 's/^    char label\[PACKET_LABEL_SIZE\] = "";/    if (n->raft.members.learners >> m->target \& 1 \&\& m->target == 3) return;\n&/'
printf '%s\n' 'cluster 1' 'spare n2 n3' 'run 1s' 'reconfigure {n1} learners {n2} via n1' 'run 1s' \
    'reconfigure {n1} learners {n2 n3} via n1' liveness >s.scn
expect 3 "learner n3 is in term" replay s.scn --node ./neglects.so
prints "| learner in term"
prints "{n1} learners {n2 n3}"

# ---- a change that no log shows ----

# This leader accepts a change, and appends it a little later.
core late 's/^struct node {/&\n    struct raft_event later;/' \
    '/^static void change(/,/^}/s/^    request(.*/    ((struct node *)node)->later = event;\
    ((struct node *)node)->sim.host->set_timer(((struct node *)node)->sim.host, 1, 1000);/' \
    's/^    assert(id == TIMER);/    if (id == 1) return step(node, \&((struct node *)node)->later, NULL, 0);/'

late() { printf '%s\n' 'cluster 3' 'mode manual' 'workload rate 20/s clients 1' 'timeout n1' settle 'reconfigure {n1 n3} via n1' "$@" >s.scn; }
late 'liveness quorum {n1 n2}'
expect_json 3 'records("scenario")[0].outcome == "undecided"' replay s.scn --node ./late.so
expect 3 "needs a node outside the live quorum" replay s.scn --node ./late.so
late 'liveness quorum {n1 n3}'
exits 0 replay s.scn --node ./late.so
finish
