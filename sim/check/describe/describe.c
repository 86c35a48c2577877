/* describe.c - nodes and goals in words. */
#include "describe.h"

#include <assert.h>
#include <string.h>

#include "base/common/panic_text.h"
#include "base/common/text.h"
#include "cluster/liveness/goal.h"
#include "cluster/liveness/liveness.h"
#include "cluster/workload/client.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/probe.h"
#include "node_text.h"
#include "silent_nodes.h"

typedef unsigned long long ull;

static void end_lines(struct text *t) { text_mark_cut(t, "...\n"); }

void describe_lines(const char *text, struct text *out) {
    char line[sizeof(struct description){0}.backtrace];
    for (size_t length; *text != 0 && !out->is_cut; text += length + (text[length] != 0)) {
        length = strcspn(text, "\n");
        size_t kept = length < sizeof line ? length : sizeof line - 1;
        for (size_t i = 0; i < kept; i++) line[i] = (char)(text[i] == '\t' ? ' ' : text[i]);
        line[kept] = 0;
        text_add_printable(out, line);
        text_add(out, "\n");
    }
    end_lines(out);
}

/* ---- a node ---- */

bool describe_is_learner(const struct cluster *c, node_id id) {
    if (cluster_reported_level(c) < LEVEL_LOG) return false;
    node_id leader = cluster_leader(c, c->live_quorum), source = leader != 0 ? leader : id;
    if (id == leader || !c->processes[source].is_alive) return false;
    struct node_members m = cluster_members(c, source);
    return node_set_has(m.learners & ~members_voting(&m), id);
}

/* "{n1 n2 n5..n9}" */
static void add_set(struct text *t, node_set set) {
    text_add(t, "{");
    for (node_set rest = set; rest != 0;) {
        uint32_t first = (uint32_t)__builtin_ctzll(rest), last = first;
        while (last < NODE_MAX && (rest >> (last + 1) & 1)) last++;
        if (last - first < 3) last = first; /* Up to three nodes in a row are listed one by one. */
        text_add(t, "%sn%u", rest == set ? "" : " ", first);
        if (last > first) text_add(t, "..n%u", last);
        rest &= ~(node_set_up_to(last) & ~node_set_up_to(first - 1));
    }
    text_add(t, "}");
}

static void add_role(struct text *t, const struct node_view *v) {
    switch (v->role) {
    case NODE_LEADER: text_add(t, "leads"); break;
    case NODE_CANDIDATE: text_add(t, "asks for votes in"); break;
    case NODE_PRECANDIDATE: text_add(t, "asks for pre-votes in"); break;
    case NODE_FOLLOWER:
        if (v->leader != 0) text_add(t, "follows n%u in", v->leader);
        else text_add(t, "follows nobody in");
        break;
    }
    text_add(t, " term %llu", (ull)v->term);
    if (v->transfer != 0) text_add(t, ", transfers leadership to n%u", v->transfer);
}

static void add_vote(struct text *t, node_id vote) {
    if (vote != 0) text_add(t, ", vote for n%u", vote);
    else text_add(t, ", no vote");
}

static void add_log(struct text *t, const struct cluster *c, uint64_t last, uint64_t last_term,
                    const struct node_snapshot *snapshot) {
    text_add(t, ", last entry %llu of term %llu", (ull)cluster_own_index(c, last), (ull)last_term);
    if (snapshot->index > 0)
        text_add(t, ", snapshot at %llu of term %llu", (ull)cluster_own_index(c, snapshot->index),
                 (ull)snapshot->term);
}

void describe_members(struct text *t, const struct node_members *m) {
    if (node_members_all(m) == 0) {
        text_add(t, "no configuration");
        return;
    }
    text_add(t, "voters ");
    add_set(t, m->voters);
    if (m->outgoing != 0) {
        text_add(t, " and outgoing ");
        add_set(t, m->outgoing);
    }
    if (m->learners == 0) return;
    text_add(t, ", learners ");
    add_set(t, m->learners);
}

static void add_until(struct text *t, const char *what, uint64_t until_us) {
    text_add(t, ", %s %s", what, until_us == UINT64_MAX ? "forever" : "until ");
    if (until_us != UINT64_MAX) text_add_seconds(t, until_us);
}

static void add_alive(struct text *t, const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    const struct node_view *v = cluster_view(c, id);
    struct node_members members = cluster_members(c, id);
    enum level level = cluster_reported_level(c);
    if (level >= LEVEL_ROLE) add_role(t, v);
    else text_add(t, "is up");
    if (p->sent_role.step != 0)
        text_add(t, ", last sent as %s of term %llu", role_text(p->sent_role.role),
                 (ull)p->sent_role.term);
    if (p->resume_us > c->clock_us) add_until(t, "paused", p->resume_us);
    if (p->hung_us > c->clock_us) add_until(t, "its disk hangs", p->hung_us);
    if (p->is_behind && c->disks[id].pending > 0) text_add(t, ", waits for a sync");
    if (level >= LEVEL_ROLE) add_vote(t, v->vote);
    if (level < LEVEL_LOG) {
        if (!node_is_store(c->impl))
            text_add(t, ", applied %llu", (ull)cluster_own_index(c, p->applied));
        return;
    }
    if (v->is_recovering) text_add(t, ", recovering lost entries");
    text_add(t, ", commit %llu, applied %llu", (ull)cluster_own_index(c, v->commit),
             (ull)cluster_own_index(c, p->applied));
    add_log(t, c, v->last, v->last_term, &v->snapshot);
    text_add(t, ", ");
    describe_members(t, &members);
}

static void add_down(struct text *t, const struct cluster *c, node_id id) {
    const struct disk *d = &c->disks[id];
    bool has_entries = d->entry_count > 0;
    uint64_t last_term = has_entries ? d->entries[d->entry_count - 1].term : d->snapshot.term;
    text_add(t, "is down%s", node_set_has(c->gone, id) ? " permanently" : "");
    if (cluster_reported_level(c) < LEVEL_ROLE) return;
    text_add(t, ", term %llu on its disk", (ull)d->term);
    add_vote(t, d->vote);
    if (cluster_reported_level(c) >= LEVEL_LOG)
        add_log(t, c, disk_last(d), last_term, &d->snapshot);
}

static void add_links(struct text *t, const struct cluster *c, node_id id) {
    node_set others = cluster_ids(c) & ~node_bit(id), mute = c->network.cut[id] & others, deaf = 0;
    FOR_EACH_NODE (other, others) {
        if (network_is_cut(&c->network, other, id)) deaf |= node_bit(other);
    }
    const struct {
        const char *what;
        node_set set;
    } parts[] = {{", cut off from ", mute & deaf},
                 {", does not reach ", mute & ~deaf},
                 {", does not hear ", deaf & ~mute}};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].set == 0) continue;
        text_add(t, "%s", parts[i].what);
        add_set(t, parts[i].set);
    }
}

static void add_node(struct text *t, const struct cluster *c, node_id id) {
    const char *place = !c->is_liveness_phase              ? ""
                        : node_set_has(c->live_quorum, id) ? " (live quorum)"
                                                           : " (outside)";
    text_add(t, "n%u%s%s ", id, place, describe_is_learner(c, id) ? ", a learner," : "");
    if (c->processes[id].is_alive) add_alive(t, c, id);
    else add_down(t, c, id);
    add_links(t, c, id);
}

/* ---- a goal ---- */

/* The kinds of lines that describe a goal. */
enum wait {
    WAIT_LEADER,
    WAIT_LEADER_IN_LIVE_QUORUM,
    WAIT_OUTSIDE_LEADER,
    WAIT_LOG_SPACE,
    WAIT_TRANSFER,
    WAIT_JOINT,
    WAIT_STEP_DOWN,
    WAIT_PROPOSAL,
    WAIT_REPLIES,
    WAIT_RESTART,
    WAIT_TERM,
    WAIT_ENTRIES,
    WAIT_TRUNCATION,
    WAIT_CONFLICT,
    WAIT_COMMIT,
    WAIT_APPLY,
    WAIT_RECOVERY,
    WAIT_REMOVAL,
    WAIT_CLIENT,
    WAIT_EXIT
};

/* Adds text to a line of that kind. */
#define ADD_WAIT(s, t, kind, ...) ((s)->waits |= 1u << (kind), text_add(t, __VA_ARGS__))

/* The description is about the newest leader of the live quorum and its configuration. */
struct wait_context {
    uint32_t waits; /* Bit i: a line of kind i was added. */
    const struct cluster *c;
    node_id leader; /* 0: the live quorum has no leader, and the fields below are not set. */
    const struct node_view *view;
    struct node_members members;
};

static void wait_for_clients(struct wait_context *s, struct text *t) {
    if (client_all_are_done(s->c)) return;
    s->waits |= 1u << WAIT_CLIENT;
    s->c->workload->describe_wait(s->c, t);
}

static void wait_for_exit(struct wait_context *s, struct text *t) {
    const node_id id = liveness_find_shutdown(s->c);
    if (id != 0) ADD_WAIT(s, t, WAIT_EXIT, "n%u does not exit after its shutdown\n", id);
}

static bool is_log_full(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    return c->processes[id].is_alive && v->last - v->snapshot.index >= c->log_max[id];
}

static void wait_for_leader(struct wait_context *s, struct text *t) {
    const struct cluster *c = s->c;
    if (s->leader != 0 || c->level == LEVEL_CALLS) return;
    node_id outside = cluster_leader(c, cluster_ids(c) & ~c->live_quorum);
    if (c->live_quorum == cluster_ids(c)) ADD_WAIT(s, t, WAIT_LEADER, "nobody leads");
    else ADD_WAIT(s, t, WAIT_LEADER_IN_LIVE_QUORUM, "the live quorum has no leader");
    if (outside != 0)
        ADD_WAIT(s, t, WAIT_OUTSIDE_LEADER, ", n%u outside leads term %llu", outside,
                 (ull)cluster_view(c, outside)->term);
    text_add(t, "\n");
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (node_set_has(c->live_quorum, id) && is_log_full(c, id))
            ADD_WAIT(s, t, WAIT_LOG_SPACE, "the log of n%u is full, so it cannot lead\n", id);
}

static void wait_for_transfer(struct wait_context *s, struct text *t) {
    if (s->leader != 0 && s->view->transfer != 0)
        ADD_WAIT(s, t, WAIT_TRANSFER, "n%u transfers leadership to n%u\n", s->leader,
                 s->view->transfer);
}

static void wait_for_members(struct wait_context *s, struct text *t) {
    if (s->leader == 0) return;
    if (s->members.outgoing != 0) {
        ADD_WAIT(s, t, WAIT_JOINT, "the joint configuration has not ended: voters ");
        add_set(t, s->members.voters);
        text_add(t, " and outgoing ");
        add_set(t, s->members.outgoing);
        text_add(t, "\n");
    }
    if (!(s->members.voters >> s->leader & 1))
        ADD_WAIT(s, t, WAIT_STEP_DOWN, "n%u leads, but is not a voter\n", s->leader);
}

static void wait_for_proposal(struct wait_context *s, struct text *t) {
    if (s->leader == 0 || s->c->level < LEVEL_LOG || s->view->last_term == s->view->term) return;
    if (!liveness_has_new_entry(s->c, s->view)) return; /* Nobody will propose. */
    ADD_WAIT(s, t, WAIT_PROPOSAL,
             "the last entry is of term %llu, and nobody has proposed since in term %llu\n",
             (ull)s->view->last_term, (ull)s->view->term);
}

/* Adds the first difference between the node and the leader. */
static void wait_for_node(struct wait_context *s, node_id id, struct text *t) {
    const struct node_view *v = cluster_view(s->c, id), *leader = s->view;
    ull last = (ull)leader->last, commit = (ull)liveness_final_commit(s->c, s->leader);
    enum lag lag = liveness_lag(s->c, id, s->leader);
    if (lag != LAG_NONE && lag != LAG_CONFLICT && describe_is_learner(s->c, id))
        text_add(t, "learner ");
    switch (lag) {
    case LAG_NONE: return;
    case LAG_DOWN: ADD_WAIT(s, t, WAIT_RESTART, "n%u is down\n", id); return;
    case LAG_TERM:
        ADD_WAIT(s, t, WAIT_TERM, "n%u is in term %llu, and n%u leads term %llu\n", id,
                 (ull)v->term, s->leader, (ull)leader->term);
        return;
    case LAG_MISSING_ENTRIES:
        ADD_WAIT(s, t, WAIT_ENTRIES, "n%u has entries up to %llu of %llu\n", id,
                 (ull)cluster_own_index(s->c, v->last), (ull)cluster_own_index(s->c, last));
        return;
    case LAG_EXCESS_ENTRIES:
        ADD_WAIT(s, t, WAIT_TRUNCATION, "n%u has entries up to %llu, more than the %llu of n%u\n",
                 id, (ull)cluster_own_index(s->c, v->last), (ull)cluster_own_index(s->c, last),
                 s->leader);
        return;
    case LAG_CONFLICT:
        ADD_WAIT(s, t, WAIT_CONFLICT, "entry %llu of n%u is of term %llu, not %llu\n",
                 (ull)cluster_own_index(s->c, last), id, (ull)v->last_term, (ull)leader->last_term);
        return;
    case LAG_COMMIT:
        ADD_WAIT(s, t, WAIT_COMMIT, "n%u has committed %llu, and must reach %llu\n", id,
                 (ull)cluster_own_index(s->c, v->commit), (ull)cluster_own_index(s->c, commit));
        return;
    case LAG_APPLY:
        ADD_WAIT(s, t, WAIT_APPLY, "n%u has applied %llu of %llu\n", id,
                 (ull)cluster_own_index(s->c, s->c->processes[id].applied),
                 (ull)cluster_own_index(s->c, commit));
        return;
    case LAG_RECOVERY:
        ADD_WAIT(s, t, WAIT_RECOVERY, "n%u has all entries again, and still does not vote\n", id);
        return;
    }
}

/* Compares each live member with the one that has applied most. */
static void wait_for_states(struct wait_context *s, struct text *t) {
    node_set members = liveness_members(s->c);
    if (members == 0) return;
    const struct process *all = s->c->processes, *ahead = &all[__builtin_ctzll(members)];
    FOR_EACH_NODE (node, members)
        if (all[node].applied > ahead->applied) ahead = &all[node];
    FOR_EACH_NODE (id, members) {
        if (!all[id].is_alive) ADD_WAIT(s, t, WAIT_RESTART, "n%u is down\n", id);
        else if (s->leader != 0 && s->c->level >= LEVEL_ROLE && all[id].view.term != s->view->term)
            ADD_WAIT(s, t, WAIT_TERM, "n%u is in term %llu, and n%u leads term %llu\n", id,
                     (ull)all[id].view.term, s->leader, (ull)s->view->term);
        else if (all[id].state != ahead->state)
            ADD_WAIT(s, t, WAIT_APPLY, "n%u has applied %llu of %llu\n", id,
                     (ull)cluster_own_index(s->c, all[id].applied),
                     (ull)cluster_own_index(s->c, ahead->applied));
    }
}

static void wait_for_logs(struct wait_context *s, struct text *t) {
    FOR_EACH_NODE (node, s->c->live_quorum & node_members_all(&s->members))
        wait_for_node(s, node, t);
}

static void wait_for_replies(struct wait_context *s, struct text *t) {
    if (!liveness_lacks_replies(s->c)) return;
    ADD_WAIT(s, t, WAIT_REPLIES,
             "%llu commands of client 0 were applied, but none was acknowledged\n",
             (ull)s->c->goal.unanswered.count);
}

static void wait_for_nodes(struct wait_context *s, struct text *t) {
    uint32_t before = s->waits;
    if (liveness_lacks_replies(s->c)) return;
    if (s->leader != 0 && s->c->level >= LEVEL_LOG) wait_for_logs(s, t);
    if (cluster_hides_writes(s->c) && s->waits == before) wait_for_states(s, t);
}

static void wait_for_removal(struct wait_context *s, struct text *t) {
    if (!goal_awaits_only_removal(s->c)) return;
    ADD_WAIT(s, t, WAIT_REMOVAL, "n%u has not removed n%u\n", s->leader, s->c->goal.removal.voter);
}

/* Adds what the stage waits for, apart from convergence. */
static void wait_for_stage(struct wait_context *s, struct text *t) {
    const struct goal *g = &s->c->goal;
    if (t->length > 0) return;
    switch (g->stage) {
    case GOAL_LOAD:
        text_add(t, "all members commit index %llu\n", (ull)cluster_own_index(s->c, g->load_index));
        return;
    case GOAL_SETTLE:
        text_add(t, "the leader sends a heartbeat that a fault has delayed\n");
        return;
    case GOAL_QUIET:
        text_add(t, "the live quorum stays converged until ");
        text_add_seconds(t, g->quiet_us);
        text_add(t, "\n");
        return;
    case GOAL_STAY:
        text_add(t, "n%u stays the leader of term %llu until ", g->leader, (ull)g->term);
        text_add_seconds(t, g->due_us);
        text_add(t, "\n");
        return;
    case GOAL_MATCH:
        text_add(t, "n%u learns that n%u has all its entries\n", g->leader, g->transfer.target);
        return;
    case GOAL_TRANSFER:
        text_add(t, "n%u completes the requested leadership transfer to n%u\n", g->leader,
                 g->transfer.target);
        return;
    case GOAL_RETURN: text_add(t, "the members that were away return\n"); return;
    case GOAL_ROUND: text_add(t, "a node leads after the disturbance of n%u\n", g->leader); return;
    case GOAL_REPLIES: text_add(t, "the nodes reply to their requests\n"); return;
    case GOAL_NEW_LEADER: text_add(t, "n%u ends its first read\n", g->leader); return;
    case GOAL_REMOVAL: text_add(t, "n%u ends its reads\n", g->leader); return;
    case GOAL_REACHED: return;
    }
    assert(false);
}

static struct wait_context context_of(const struct cluster *c) {
    struct wait_context s = {.c = c, .leader = cluster_leader(c, c->live_quorum)};
    if (s.leader == 0) return s;
    s.view = cluster_view(c, s.leader);
    s.members = cluster_members(c, s.leader);
    return s;
}

/* Each of these may be the cause of those after it. A missing proposal is of no kind, because it is
 * never the only one: some node has not committed its last entry either. */
static const struct {
    void (*add)(struct wait_context *, struct text *);
    enum waiting_for kind;
} waits[] = {
    {wait_for_exit, WAITING_SHUTDOWN},
    {wait_for_leader, WAITING_ELECTION},
    {wait_for_transfer, WAITING_TRANSFER},
    {wait_for_members, WAITING_MEMBERSHIP_CHANGE},
    {wait_for_proposal, WAITING_COUNT},
    {wait_for_replies, WAITING_REPLIES},
    {wait_for_nodes, WAITING_REPLICATION},
    {wait_for_clients, WAITING_CLIENTS},
    {wait_for_removal, WAITING_MEMBERSHIP_CHANGE},
};
constexpr int WAIT_COUNT = sizeof waits / sizeof waits[0];

enum waiting_for describe_waiting(const struct cluster *c) {
    char unused[1];
    struct text t = text_begin(unused, sizeof unused);
    struct wait_context s = context_of(c);
    if (goal_is_transferring(&c->goal)) return WAITING_TRANSFER;
    for (size_t i = 0; i < WAIT_COUNT && goal_is_settling(&c->goal); i++) {
        if (waits[i].kind == WAITING_COUNT) continue;
        waits[i].add(&s, &t);
        if (s.waits != 0) return waits[i].kind;
    }
    return WAITING_QUIESCENCE;
}

/* Known-findings files hold these names, so they never change. */
const char *describe_waiting_for(const struct cluster *c) {
    static const char *const names[WAITING_COUNT] = {[WAITING_ELECTION] = "election",
                                                     [WAITING_TRANSFER] = "transfer",
                                                     [WAITING_MEMBERSHIP_CHANGE] =
                                                         "membership-change",
                                                     [WAITING_REPLIES] = "replies",
                                                     [WAITING_REPLICATION] = "replication",
                                                     [WAITING_CLIENTS] = "clients",
                                                     [WAITING_SHUTDOWN] = "shutdown",
                                                     [WAITING_QUIESCENCE] = "quiescence"};
    return names[describe_waiting(c)];
}

/* Clients wait for everything else, so they do not distinguish two stalls. */
uint32_t describe_waits(const struct cluster *c) {
    char unused[1];
    struct text t = text_begin(unused, sizeof unused);
    struct wait_context s = context_of(c);
    for (size_t i = 0; i < WAIT_COUNT && goal_is_settling(&c->goal); i++) waits[i].add(&s, &t);
    return s.waits & ~(1u << WAIT_CLIENT);
}

void describe_goal(const struct cluster *c, char *text, size_t size) {
    struct text t = text_begin(text, size);
    struct wait_context s = context_of(c);
    if (goal_is_settling(&c->goal))
        for (size_t i = 0; i < WAIT_COUNT; i++) waits[i].add(&s, &t);
    wait_for_stage(&s, &t);
    end_lines(&t);
}

/* ---- both ---- */

static void describe_nodes(const struct cluster *c, char *text, size_t size) {
    struct text t = text_begin(text, size);
    for (node_id id = 1; id <= cluster_count(c); id++) {
        add_node(&t, c, id);
        text_add(&t, "\n");
    }
    end_lines(&t);
}

/* The evidence has those lines. */
static const char *skip_notes(const char *lines) {
    while (panic_text_after(lines, NOTE_MARK) != nullptr ||
           panic_text_after(lines, DETAIL_MARK) != nullptr)
        lines = panic_text_next_line(lines);
    return lines;
}

static void describe_panic(const struct cluster *c, char *text, size_t size) {
    struct text t = text_begin(text, size);
    for (uint32_t i = 0; i < c->record.fact_count; i++) {
        const struct fact *fact = &c->record.facts[i];
        const char *end = fact->type == FACT_PANIC ? strchr(fact->u.panic.text, '\n') : nullptr;
        if (end != nullptr) describe_lines(skip_notes(end + 1), &t);
    }
    const struct probe *probe = probe_last_failure(c);
    if (t.length == 0 && probe != nullptr) describe_lines(probe->backtrace, &t);
}

static void add_stacks(struct text *t, const struct cluster *c, node_id id) {
    if (id == 0 || !c->processes[id].is_alive || t->is_cut) return;
    const char *stacks = c->driver->stacks(c, id);
    if (stacks == nullptr || skip_notes(stacks)[0] == 0) return;
    text_add(t, "n%u:\n", id);
    describe_lines(skip_notes(stacks), t);
}

/* The text may be cut off, so it begins with the silent nodes, and then the leader or the node that should win. */
void describe_stall(const struct cluster *c, struct description *out) {
    describe_cluster(c, out);
    struct text t = text_begin(out->backtrace, sizeof out->backtrace);
    const node_set silent = silent_nodes(c);
    FOR_EACH_NODE (id, silent) add_stacks(&t, c, id);
    node_id first = leader_presumed(c, cluster_ids(c));
    if (first == 0) first = liveness_newest_log(c);
    if (first != 0 && !node_set_has(silent, first)) add_stacks(&t, c, first);
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (id != first && !node_set_has(silent, id)) add_stacks(&t, c, id);
}

void describe_cluster(const struct cluster *c, struct description *out) {
    describe_panic(c, out->backtrace, sizeof out->backtrace);
    describe_nodes(c, out->state, sizeof out->state);
    describe_goal(c, out->waits_for, sizeof out->waits_for);
}
