#!/bin/sh
# short_windows.sh RAFTSIM - the default campaign finds the bugs that need a read at a deposed leader, its return to office, or an
# election just after a snapshot is installed.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

mkdir objects
(cd objects && cp "$root"/raft/*.c . && rm example.c && core_cc -Og -c ./*.c)

# finds SIGNATURE SCRIPT... - the first finding of its check in the core's adapter, edited by the sed scripts, has that signature.
finds() {
    signature=$1
    shift
    edit "$root/raft/host/core.c" wrong.c "$@"
    core_cc -Og -shared -I"$root/raft/host" -I"$root/sdk/c/include" wrong.c objects/*.o -o wrong.so
    expect_json 1 "finding.signature == \"$signature\"" run --node ./wrong.so --check "${signature%%/*}" --seeds 1..3000 --no-shrink
}
after_copy='s/^    assert(m.source == from && head <= size);/&\n    struct node *n = node;\n    const struct raft *r = \&n->raft;\n'

# A leader takes the rejection of its last round of heartbeats for a confirmation. Only that reply has the tag of the round.
finds read-quorum/follower-not-confirmed \
    's/^struct node {/&\n    uint64_t rejected_tag;/' \
    "$after_copy"'    n->rejected_tag = m.type == RAFT_APPEND \&\& m.term < r->term ? m.tag : 0;\
    if (r->role == RAFT_LEADER \&\& m.type == RAFT_APPEND_REPLY \&\& m.term > r->term \&\& m.index == 0 \&\& m.index_term == r->round \&\&\
        r->reads_sent > 0 \&\& r->reads[0].source == r->config.self \&\& r->members.outgoing == 0 \&\&\
        2 * __builtin_popcountll((r->answered | 1ull << from) \& r->members.voters) > __builtin_popcountll(r->members.voters))\
        n->sim.host->reply(n->sim.host, r->reads[0].handle, HOST_OK, 0);/' \
    's/^    raftsim_buffer_set(&n->scratch, m, raft_message_size(m));/&\
    struct raft_message *copy = (void *)n->scratch.bytes;\
    if (m->type == RAFT_APPEND_REPLY \&\& n->rejected_tag != 0) copy->index = 0, copy->index_term = n->rejected_tag;\
    n->rejected_tag = 0;/'
holds 'finding.variant == "rejections"'

# A deposed leader keeps its last read, and serves it with the old read index when it leads again.
finds linearizable-reads/old-read-index \
    's/^struct node {/&\n    uint64_t kept, kept_index, kept_term;/' \
    's/^static void read_state(.*/&\n    struct node *n = node;\
    if (n->raft.role == RAFT_LEADER \&\& (n->kept == 0 || n->kept_term == n->raft.term))\
        n->kept = id, n->kept_index = n->raft.commit, n->kept_term = n->raft.term;/' \
    's/^        if (!read->is_served)/        bool is_deposed = n->raft.role != RAFT_LEADER || n->raft.term != n->kept_term;\
        if (read->handle == n->kept \&\& !read->is_served \&\& is_deposed) continue;\
        if (read->handle == n->kept) n->kept = 0;\
        if (n->kept != 0 \&\& read->is_served \&\& is_deposed \&\& n->raft.role == RAFT_LEADER)\
            host->reply(host, n->kept, HOST_OK, n->kept_index), n->kept = 0;\n&/'

# A voter whose log a snapshot has replaced compares a candidate's log with the one that it had before.
finds leader-completeness/vote-for-stale-log \
    's/^struct node {/&\n    uint64_t installed, old_last, old_term;/' \
    "$after_copy"'    if (m.type == RAFT_CHUNK \&\& m.index > r->last)\
        n->installed = m.index, n->old_last = r->last, n->old_term = r->last > r->snapshot.index ? raft_entry_at(r, r->last)->term : r->snapshot.term;\
    if (m.type == RAFT_VOTE \&\& r->last == n->installed \&\& r->last == r->snapshot.index \&\& m.index_term <= r->snapshot.term \&\&\
        (m.index_term > n->old_term || (m.index_term == n->old_term \&\& m.index >= n->old_last)))\
        m.index = r->last, m.index_term = r->snapshot.term;/'
finish
