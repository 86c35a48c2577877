#!/bin/sh
# wrong_nodes.sh RAFTSIM - the default campaign finds each of these bugs of a node of host.h within 3,000 seeds, no level misses one
# that a lower level finds, and the correct nodes that resemble them pass.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# wrong NAME SIGNATURE SCRIPT... - the first finding has a signature that matches the regular expression. That is at
# level 2, so only the lower levels remain to be compared.
wrong() {
    name=$1 signature=$2
    shift 2
    template "$name" "$@"
    "$raftsim" run --node "./$name.so" --seeds 1..3000 --no-shrink --format json >out
    holds "finding.signature // \"none\" | test(\"^($signature)\")" || fail "$name is not found as $signature"
    if is_full || [ "$name" = truncates ]; then levels_are_monotonic 100 3000 1 --node "./$name.so"; fi
}

# shrinks CHECK OPTION... - a failure of the last wrong node shrinks to a scenario that reproduces it.
shrinks() {
    check=$1
    shift
    "$raftsim" run --node "./$name.so" --seeds 1..3000 --out "$name" "$@" >out
    expect 0 "reproduced the expected violation of $check" replay "$name"/*.scn
}

# ---- applying and replying ----

wrong skips 'state-machine-safety/committed-command-not-applied|progress/not-converged' \
    's/host->apply(host, n->commit/if (n->commit % 16 != 7) &/'
{
    printf '%s\n' 'mode manual' 'timeout n1' settle
    for i in 2 3 4 5 6 7 8; do echo "propose n1 \"x=$i\""; done
    echo settle
} >skip.scn
expect 1 "n1 passed index 7 in step" replay skip.scn --node ./skips.so
wrong never_applies progress/not-converged '/host->apply(host, n->commit/d'
wrong rolls_back 'state-machine-safety/(snapshot-rollback|skipped-command)' \
    's/^    if (reply.accepted) commit_to.*/&\n    if (m->type == SNAPSHOT) n->sim.host->restore(n->sim.host, m->index, rest, size);/'

wrong followers_reply contract/host-reply-from-other-node 's/n->role == HOST_LEADER \&\& e->term/n->role != HOST_LEADER \&\& e->term/'
if is_full; then shrinks contract; fi
template all_reply 's/if (n->role == HOST_LEADER \&\& e->term == n->term)$//'
exits 0 run --node ./all_reply.so --seeds 1..60

# ---- replication ----

lazy='/if (n->next\[from\] != next \&\& /d'
wrong one_batch_per_heartbeat progress/catch-up "$lazy"
shrinks progress --nodes 3 --steps 100
template undeclared "$lazy" 's/HOST_PROMPT_REPLICATION/0/'
expect 0 "progress/catch-up-waits-for-heartbeats (need HOST_PROMPT_REPLICATION)" run --node ./undeclared.so --seeds 1..100 -v
wrong one_step_back progress/catch-up \
    's/^    const uint64_t next = n->next\[from\];/&\n    if (!m->accepted) return (void)(n->next[from] -= next > n->match[from] + 1);/'
# A follower must have compacted more than its leader, which few default seeds arrange.
rejects='s/reply.index = n->base;/& reply.accepted = m->type != APPEND;/'
if is_full; then wrong rejects_compacted progress/ "$rejects"; else template rejects_compacted "$rejects"; fi
expect_json 3 'finding.check == "progress"' run --node ./rejects_compacted.so --seeds 1..3000 --no-shrink \
    --nodes 3 --steps 500 --profile split --set compact-late=n1 --set compact-after=2
wrong truncates 'log-retention/|commit-quorum/|state-machine-safety/' 's/if (index <= reply.index) {/if (true) {/'
expect 1 log-retention/committed-entry-deleted run --node ./truncates.so --seeds 1..3000 --check log-retention --no-shrink
wrong endless progress/endless-entries \
    's/^    if (n->next\[from\] != next \&\& /    if (n->commit == last(n) \&\& m->index == last(n)) append(n, \&(struct entry){.term = n->term});\n&/'

# ---- leaders ----

wrong never_commits_alone progress/ '/^static void append(/,/^}/{/advance_commit/d}'
# A stale next index makes the leader send what lies beyond the end of its log, which has many consequences.
if is_full; then
    wrong keeps_next 'commit-quorum/|state-machine-safety/|log-|progress/|aborted/' '/n->next\[peer\] = last(n) + 1;/d'
fi
wrong keeps_match 'commit-quorum/|progress/' '/n->match\[peer\] = 0;/d'
# A deposed leader sends its entries once more, in the new term.
wrong last_append 'commit-quorum/|committed-durability/|state-machine-safety/|log-|leader-append-only/' \
    's/^        if (was_leader) reset_timer(n);/&\n        if (was_leader) replicate_to_all(n);/'
wrong ignores_check_quorum check-quorum/ 's/capabilities = /&HOST_CHECK_QUORUM | /'
shrinks check-quorum

# A leader steps down if its last heartbeat seems long ago.
field='s/^    uint64_t votes;/    uint64_t timer_us;\n&/'
steps_down() {
    echo "s/^    (void)id;/\
    if (n->role == HOST_LEADER \&\& n->timer_us != 0 \&\& $1(\&n->sim) > n->timer_us + n->sim.config.election_max_us)\
        n->role = HOST_FOLLOWER;\
    n->timer_us = n->role == HOST_LEADER ? $1(\&n->sim) : 0;/"
}
wrong wall_clock stability/ "$field" "$(steps_down raftsim_wall)"
shrinks stability
template monotonic_clock "$field" "$(steps_down raftsim_now)"
exits 0 run --node ./monotonic_clock.so --seeds 1..100

# ---- slow snapshots ----

# Until it is acknowledged, the template sends its newest snapshot with each command. That backlog is finite, even for a follower that
# installs each copy again.
reinstalls='s/^    } else if (m->index > last(n) || /&(m->type == SNAPSHOT \&\& m->index == n->base \&\& m->index == last(n)) || /'
template reinstalls "$reinstalls"
exits 0 run --node ./reinstalls.so --seeds 1..100 --set install-time=2s

# The leader ignores the acknowledgement of a snapshot after a timeout, and the follower installs each copy again.
wrong install_times_out progress/ \
    's/^    m.index_term = term_at(n, m.index);/&\n    if (is_compacted) m.commit = raftsim_now(\&n->sim);/' \
    's/^    if (reply.accepted) commit_to.*/&\n    if (m->type == SNAPSHOT) reply.commit = m->commit;/' \
    "$reinstalls" \
    's/^    const uint64_t next = n->next\[from\];/&\n    if (m->commit != 0 \&\& raftsim_now(\&n->sim) > m->commit + n->sim.config.election_max_us) return;/'
exits 0 run --node ./install_times_out.so --seeds 1..100 --set install-time=0
finish
