/* raft_trace.c - facts and packets under the names that etcd/raft has for them. */
#include "raft_trace.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/json_writer.h"

void raft_trace_begin(struct raft_trace *t, FILE *out) { *t = (struct raft_trace){.out = out}; }

/* ---- a line ---- */

/* etcd/raft writes node ids as strings. */
static void put_id(struct json_writer *w, const char *key, node_id id) {
    json_put_raw(w, key, "\"%u\"", id);
}

static void put_ids(struct json_writer *w, const char *key, node_set set) {
    json_begin_array(w, key);
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (set >> id & 1) put_id(w, nullptr, id);
    json_close(w);
}

/* Starts a line and leaves its object "event" open. `v` is the node as the event has it. The time
 * has ten digits before the point, since traces are sorted as text. */
static struct json_writer begin_line(struct raft_trace *t, const struct cluster *c,
                                     const char *name, node_id id, const struct node_view *v) {
    static const char *const roles[] = {[NODE_FOLLOWER] = "StateFollower",
                                        [NODE_PRECANDIDATE] = "StatePreCandidate",
                                        [NODE_CANDIDATE] = "StateCandidate",
                                        [NODE_LEADER] = "StateLeader"};
    const uint64_t second = 1000000000, origin = 1000000000;
    struct node_members members = {0}; /* A node that crashed within the step has none. */
    if (c->processes[id].is_alive) c->impl->members(cluster_node(c, id), &members);
    t->time_ns = t->time_ns >= c->clock_us * 1000 ? t->time_ns + 1 : c->clock_us * 1000;
    struct json_writer w = json_begin_line(t->out, nullptr);
    json_put_string(&w, "level", "debug");
    json_put_raw(&w, "ts", "%" PRIu64 ".%09" PRIu64, origin + t->time_ns / second,
                 t->time_ns % second);
    json_put_string(&w, "caller", "raftsim");
    json_put_string(&w, "msg", "trace");
    json_put_string(&w, "tag", "trace");
    json_begin_object(&w, "event");
    json_put_string(&w, "name", name);
    put_id(&w, "nid", id);
    json_begin_object(&w, "state");
    json_put_uint(&w, "term", v->term);
    put_id(&w, "vote", v->vote);
    json_put_uint(&w, "commit", v->commit);
    json_close(&w);
    json_put_string(&w, "role", roles[v->role]);
    json_put_uint(&w, "log", v->last);
    json_begin_array(&w, "conf");
    put_ids(&w, nullptr, members.voters);
    put_ids(&w, nullptr, members.outgoing);
    json_close(&w);
    return w;
}

static void write_line(struct raft_trace *t, const struct cluster *c, const char *name,
                       node_id id) {
    struct json_writer w = begin_line(t, c, name, id, cluster_view(c, id));
    json_end_line(&w);
}

/* ---- messages ---- */

/* Types of packets (the first word of their description), and what etcd/raft calls them. */
static const struct message_type {
    const char *word, *type, *event;
} message_types[] = {
    {"append", "MsgApp", "AppendEntriesRequest"},
    {"append-reply", "MsgAppResp", "AppendEntriesResponse"},
    {"snapshot", "MsgSnap", "AppendEntriesRequest"},
    {"snapshot-reply", "MsgAppResp", "AppendEntriesResponse"},
    {"vote", "MsgVote", "RequestVoteRequest"},
    {"vote-reply", "MsgVoteResp", "RequestVoteResponse"},
};

/* nullptr: etcd/raft does not trace it. */
static const struct message_type *find_type(const char *words) {
    size_t length = strcspn(words, " ");
    for (size_t i = 0; i < sizeof message_types / sizeof message_types[0]; i++)
        if (strlen(message_types[i].word) == length &&
            memcmp(message_types[i].word, words, length) == 0)
            return &message_types[i];
    return nullptr;
}

/* The contents of a packet, as its words describe them. */
struct message_words {
    uint64_t term, commit, entries, log_term, index, hint;
    bool is_rejected;
};

/* The number after the word; 0: there is no such word. */
static uint64_t number_after(const char *words, const char *word) {
    const char *at = strstr(words, word);
    return at == nullptr ? 0 : strtoull(at + strlen(word), nullptr, 10);
}

/* Reads a description such as "append 2/4..2/5 prev 2/3 commit 3 term 2" (node.h): an entry is
 * term/index, and the last one is the position that the message is about. */
static struct message_words read_words(const char *words, const struct message_type *type) {
    struct message_words m = {.term = number_after(words, " term "),
                              .commit = number_after(words, " commit "),
                              .entries = number_after(words, "append ")};
    uint64_t before = 0; /* The index of the entry before the last one. */
    for (const char *at = words; (at = strchr(at, '/')) != nullptr; at++) {
        const char *from = at;
        while (from > words && from[-1] >= '0' && from[-1] <= '9') from--;
        before = m.index;
        m.log_term = strtoull(from, nullptr, 10);
        m.index = strtoull(at + 1, nullptr, 10);
    }
    m.is_rejected = strstr(words, " refused") != nullptr || strstr(words, " rejects ") != nullptr;
    if (strstr(words, " entries ") == nullptr) m.entries = before > m.index ? before - m.index : 0;
    if (strstr(words, " rejects ") != nullptr) {
        m.hint = m.index;
        m.index = number_after(words, " rejects ");
    }
    if (strcmp(type->type, "MsgSnap") == 0)
        m = (struct message_words){.term = m.term, .entries = m.index};
    return m;
}

static void write_trace_message(struct raft_trace *t, const struct cluster *c,
                                const struct report_event *e, const struct node_view *v) {
    const struct message_type *type = find_type(e->words);
    if (type == nullptr) return;
    bool is_sent = e->kind == REPORT_SEND;
    node_id from = is_sent ? e->node : e->peer, to = is_sent ? e->peer : e->node;
    struct message_words m = read_words(e->words, type);
    char name[48];
    snprintf(name, sizeof name, "%s%s", is_sent ? "Send" : "Receive", type->event);
    struct json_writer w = begin_line(t, c, name, e->node, v);
    json_begin_object(&w, "msg");
    json_put_string(&w, "type", type->type);
    /* A hosted node chooses its labels, so a number that they lack is unknown, and not 0. */
    bool is_known = !node_facts(c->impl)->has_own_labels,
         has_entry = is_known || strchr(e->words, '/') != nullptr;
    if (is_known || strstr(e->words, " term ") != nullptr) json_put_uint(&w, "term", m.term);
    put_id(&w, "from", from);
    put_id(&w, "to", to);
    if (has_entry) {
        json_put_uint(&w, "entries", m.entries);
        json_put_uint(&w, "logTerm", m.log_term);
        json_put_uint(&w, "index", m.index);
    }
    if (is_known || strstr(e->words, " commit ") != nullptr) json_put_uint(&w, "commit", m.commit);
    put_id(&w, "vote", 0);
    json_put_bool(&w, "reject", m.is_rejected);
    if (has_entry) json_put_uint(&w, "rejectHint", m.hint);
    json_close(&w);
    bool has_progress = is_sent && strcmp(type->type, "MsgApp") == 0 && v->role == NODE_LEADER &&
                        c->processes[from].is_alive &&
                        cluster_reported_level(c) >= LEVEL_REPLICATION;
    if (has_progress) {
        struct node_progress p = c->impl->progress(cluster_node(c, e->node), e->peer);
        json_begin_object(&w, "prop");
        json_put_uint(&w, "match", p.match);
        if (is_known) json_put_uint(&w, "next", p.next);
    }
    json_end_line(&w);
}

/* ---- steps ---- */

static void put_changes(struct json_writer *w, node_set set, const char *action) {
    for (node_id id = 1; id <= NODE_MAX; id++) {
        if ((set >> id & 1) == 0) continue;
        json_begin_object(w, nullptr);
        put_id(w, "nid", id);
        json_put_string(w, "action", action);
        json_close(w);
    }
}

/* The leader has accepted a configuration change. A change of roles alone has no name there. */
static void write_change(struct raft_trace *t, const struct cluster *c, const struct action *a) {
    node_set before = c->processes[a->node].members_before;
    node_set wanted = a->u.wanted.voters | a->u.wanted.learners;
    if (before == wanted) return;
    struct json_writer w = begin_line(t, c, "ChangeConf", a->node, cluster_view(c, a->node));
    json_begin_object(&w, "prop");
    json_begin_object(&w, "cc");
    json_begin_array(&w, "changes");
    put_changes(&w, a->u.wanted.voters & ~before, "AddNewServer");
    put_changes(&w, a->u.wanted.learners & ~before, "AddLearner");
    put_changes(&w, before & ~wanted, "RemoveServer");
    json_end_line(&w);
}

static void write_role(struct raft_trace *t, const struct cluster *c, node_id id) {
    const struct node_view *before = c->record.before, *v = cluster_view(c, id);
    if (before->role == v->role && before->term == v->term) return;
    switch (v->role) {
    case NODE_FOLLOWER: write_line(t, c, "BecomeFollower", id); return;
    case NODE_PRECANDIDATE: return;
    case NODE_CANDIDATE: write_line(t, c, "BecomeCandidate", id); return;
    case NODE_LEADER: /* A single voter wins in the step in which it campaigns. */
        if (before->term != v->term) write_line(t, c, "BecomeCandidate", id);
        write_line(t, c, "BecomeLeader", id);
        return;
    }
}

static void write_step(struct raft_trace *t, const struct cluster *c, const struct performed *p,
                       node_id id) {
    const struct node_view *before = c->record.before, *v = cluster_view(c, id);
    write_role(t, c, id);
    if (v->role == NODE_LEADER)
        for (uint64_t i = before->last; i < v->last; i++) write_line(t, c, "Replicate", id);
    if (p->action->type == ACTION_RECONFIGURE && !c->effects.refused) write_change(t, c, p->action);
    if (v->commit > before->commit) write_line(t, c, "Commit", id);
}

static void write_applied(struct raft_trace *t, const struct cluster *c, const struct fact *f) {
    const struct node_entry *entry = &f->u.applied.entry;
    if (entry->type != NODE_MEMBERS) return;
    struct json_writer w = begin_line(t, c, "ApplyConfChange", f->node, cluster_view(c, f->node));
    json_begin_object(&w, "prop");
    json_begin_object(&w, "cc");
    put_ids(&w, "newconf", entry->members.voters);
    json_end_line(&w);
}

static void write_fact(struct raft_trace *t, const struct cluster *c, const struct performed *p,
                       const struct fact *f) {
    switch (f->type) {
    case FACT_START: write_line(t, c, "InitState", f->node); return;
    case FACT_STEP: write_step(t, c, p, f->node); return;
    case FACT_DURABLE: write_line(t, c, "Ready", f->node); return;
    case FACT_APPLY: write_applied(t, c, f); return;
    default: return;
    }
}

/* The node as the event met it. */
static const struct node_view *view_before(const struct cluster *c, const struct performed *p,
                                           node_id id) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_STEP && f->node == id) return c->record.before;
    return cluster_view(c, id);
}

/* The first starts are before the first event. */
static void write_starts(struct raft_trace *t, const struct cluster *c, const struct performed *p) {
    t->has_begun = true;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        struct json_writer w = begin_line(t, c, "InitState", id, view_before(c, p, id));
        json_end_line(&w);
    }
}

void raft_trace_write_event(void *context, const struct cluster *c, const struct report_event *e) {
    struct raft_trace *t = context;
    if (!t->has_begun) write_starts(t, c, e->performed);
    if (e->kind == REPORT_SEND && !e->is_copy)
        write_trace_message(t, c, e, cluster_view(c, e->node));
    if (e->kind == REPORT_RECEIVE)
        write_trace_message(t, c, e, view_before(c, e->performed, e->node));
    if (e->kind == REPORT_ACTION || e->kind == REPORT_RECEIVE)
        for (uint32_t i = 0; i < e->performed->fact_count; i++)
            write_fact(t, c, e->performed, &e->performed->facts[i]);
    fflush(t->out); /* The node may end the process at any time. */
}
