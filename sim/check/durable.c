/* durable.c - answers by the shadow of a disk, or by a probe. */
#include "durable.h"

#include "history_cite.h"
#include "probe.h"
#include "text.h"

node_set durable_excused(const struct checks *k, const struct cluster *c) {
    node_set set = c->unrecoverable;
    for (node_id id = 1; id <= k->node_count; id++)
        if (k->nodes[id].is_recovering || c->disks[id].is_recovering) set |= node_bit(id);
    return set;
}

node_set durable_synced(const struct cluster *c, node_set nodes, uint64_t index) {
    FOR_EACH_NODE (id, nodes)
        if (!probe_is_synced(c, id, index)) nodes &= ~node_bit(id);
    return nodes;
}

struct answer {
    const struct node_view *view;
    const struct node_entry *entries;
};

static void report_panic(struct checks *k, node_id id, const struct probe *p) {
    check_fail(&k->found, MESSAGE_PROBE_PANICKED, .node = id, .kind = p->kind, .reason = p->reason,
               .repeats_kind = panic_repeats_kind(p->kind, p->reason));
    char losses[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(losses, sizeof losses);
    probe_add_losses(&t, k->cluster, id);
    if (t.length > 0) check_cite(&k->found, 0, id, "a power loss of n%u would lose %s", id, losses);
    else check_cite(&k->found, 0, id, "n%u has synced all that it has written", id);
    const struct history_event *crash = history_last_crash(k, id);
    if (crash != NULL && crash->lost_count > 0) history_cite(k, id, crash);
}

/* A power loss may happen at any time, so a node that could not start from it has a bug. It
 * then counts as having everything, so that no other check reports a consequence. A node that never
 * crashes keeps all that its view shows, and a view that is behind gets the benefit of the doubt. */
static struct answer ask_probe(struct checks *k, const struct cluster *c, node_id id) {
    static const struct node_view everything = {.term = UINT64_MAX, .snapshot.index = UINT64_MAX};
    if (!node_may_crash(c->impl))
        return (struct answer){k->nodes[id].is_current ? cluster_view(c, id) : &everything, NULL};
    const struct probe *p = probe_durable(c, id);
    if (!p->has_failed) return (struct answer){&p->view, p->entries};
    if (p->is_too_long) {
        findings_reach_limit(&k->found, "a durable log that is longer than the simulator can hold");
        return (struct answer){&everything, NULL};
    }
    report_panic(k, id, p);
    k->found.undecided = "a node that cannot start from its durable files";
    return (struct answer){&everything, NULL};
}

const struct node_view *durable_view(const struct cluster *c, node_id id) {
    if (!node_may_crash(c->impl)) return NULL;
    const struct probe *p = probe_durable(c, id);
    return p->has_failed ? NULL : &p->view;
}

uint64_t durable_term(struct checks *k, const struct cluster *c, node_id id) {
    return sees(k, SEES_DISK) ? k->nodes[id].term : ask_probe(k, c, id).view->term;
}

bool durable_has_term(struct checks *k, const struct cluster *c, node_id id, uint64_t term) {
    if (!sees(k, SEES_DISK) && cluster_view(c, id)->term >= term && probe_is_synced(c, id, 0))
        return true;
    return durable_term(k, c, id) >= term;
}

static bool is_vote(uint64_t its_term, node_id its_vote, uint64_t term, node_id candidate) {
    return its_term > term || (its_term == term && its_vote == candidate);
}

bool durable_has_vote(struct checks *k, const struct cluster *c, node_id id, uint64_t term,
                      node_id candidate, enum proof proof) {
    if (sees(k, SEES_DISK)) return is_vote(k->nodes[id].term, k->nodes[id].vote, term, candidate);
    const struct node_view *v = cluster_view(c, id);
    if (proof == PROOF_ANY && is_vote(v->term, v->vote, term, candidate) &&
        probe_is_synced(c, id, 0))
        return true;
    v = ask_probe(k, c, id).view;
    return is_vote(v->term, v->vote, term, candidate);
}

static bool log_has_entry(const struct checks *k, const struct log_shadow *log, uint64_t index,
                          uint64_t term) {
    if (index > log->last) return false;
    if (index <= k->tree.base) return true;
    tree_id record = chain_record_in(&k->chain, log, index);
    return record != 0 && record_of(k, record)->term == term;
}

bool durable_has_entry(struct checks *k, const struct cluster *c, node_id id, uint64_t index,
                       uint64_t term, enum proof proof) {
    const struct node_shadow *n = &k->nodes[id];
    if (sees(k, SEES_DISK)) return log_has_entry(k, &n->disk, index, term);
    if (index == 0) return true;
    if (!node_may_crash(c->impl))
        return !n->is_current || log_has_entry(k, &n->memory, index, term);
    if (proof == PROOF_ANY && log_has_entry(k, &n->memory, index, term) &&
        probe_is_synced(c, id, index))
        return true;
    struct answer a = ask_probe(k, c, id);
    uint64_t base = a.view->snapshot.index;
    return index <= base || (index <= a.view->last && a.entries[index - base - 1].term == term);
}

/* ---- why something is not durable ---- */

/* The node after a crash that loses no write. NULL: it would fail, or never crashes, or its
 * writes are effects, which reach no file before they are durable. */
static const struct probe *written_state(const struct checks *k, node_id id) {
    if (!node_may_crash(k->cluster->impl) || sees(k, SEES_EFFECTS)) return NULL;
    const struct probe *p = probe_written(k->cluster, id);
    return p->has_failed ? NULL : p;
}

static const struct pending_write *pending_at(const struct node_shadow *n, uint32_t nth) {
    return &n->writes[(n->first + nth) % DISK_WRITES_MAX];
}

/* The written state lacks what the node has had since `event`, which may be NULL. */
static enum durable_gap gap_since(const struct checks *k, node_id id,
                                  const struct history_event *event) {
    if (history_crash_after(k, id, event) != NULL) return GAP_FORGOTTEN;
    if (sees(k, SEES_DISK)) return GAP_UNWRITTEN;
    if (!k->cluster->processes[id].is_alive) return GAP_UNKNOWN; /* Its crash may have taken it. */
    const struct files *files = k->cluster->disk_driver->files(k->cluster, id);
    bool is_change = event != NULL && event->type == HISTORY_CHANGE;
    return is_change && event->written_before == files_last(files) ? GAP_UNWRITTEN
                                                                   : GAP_NOT_RESTORED;
}

enum durable_gap durable_term_gap(struct checks *k, node_id id, uint64_t term) {
    const struct node_shadow *n = &k->nodes[id];
    if (sees(k, SEES_DISK)) {
        for (uint32_t i = 0; i < n->pending; i++)
            if (pending_at(n, i)->has_vote && pending_at(n, i)->term >= term) return GAP_UNSYNCED;
    } else {
        const struct probe *p = written_state(k, id);
        if (p == NULL) return GAP_UNKNOWN;
        if (p->view.term >= term) return GAP_UNSYNCED;
    }
    if (cluster_view(k->cluster, id)->term < term && !shadow_is_behind(k, id)) return GAP_ABSENT;
    const struct history_event *entered = history_term(k, id, term);
    bool has_entered_again = history_crash_after(k, id, entered) != NULL;
    return gap_since(k, id, has_entered_again ? NULL : entered);
}

enum durable_gap durable_vote_gap(struct checks *k, node_id id, uint64_t term, node_id candidate) {
    const struct node_shadow *n = &k->nodes[id];
    const struct node_view *v = cluster_view(k->cluster, id);
    const struct history_event *vote = history_vote(k, id, term, candidate);
    bool has_vote = k->cluster->processes[id].is_alive && v->term == term && v->vote == candidate;
    if (sees(k, SEES_DISK)) {
        for (uint32_t i = 0; i < n->pending; i++) {
            const struct pending_write *w = pending_at(n, i);
            if (w->has_vote && w->term == term && w->vote == candidate) return GAP_UNSYNCED;
        }
    } else {
        const struct probe *p = written_state(k, id);
        if (p == NULL) return has_vote || vote != NULL ? GAP_UNKNOWN : GAP_ABSENT;
        if (p->view.term == term && p->view.vote == candidate) return GAP_UNSYNCED;
        if (p->view.term > term) return vote != NULL ? GAP_UNKNOWN : GAP_ABSENT;
    }
    if (vote == NULL && !has_vote) return GAP_ABSENT;
    bool has_voted_again = has_vote && history_crash_after(k, id, vote) != NULL;
    return gap_since(k, id, has_voted_again ? NULL : vote);
}

/* Returns 0 if the log has no entry there. */
static uint64_t term_in(const struct checks *k, const struct log_shadow *log, uint64_t index) {
    if (index > log->last || index <= k->tree.base) return 0;
    tree_id record = chain_record_in(&k->chain, log, index);
    return record != 0 ? record_of(k, record)->term : 0;
}

static uint64_t term_in_probe(const struct probe *p, uint64_t index) {
    uint64_t base = p->view.snapshot.index;
    return index > base && index <= p->view.last ? p->entries[index - base - 1].term : 0;
}

static bool is_pending(const struct checks *k, node_id id, uint64_t index, uint64_t term) {
    const struct node_shadow *n = &k->nodes[id];
    for (uint32_t i = 0; i < n->pending; i++) {
        const struct pending_write *w = pending_at(n, i);
        if (w->has_snapshot && w->snapshot.index >= index) return true;
        if (w->from == 0 || index < w->from || index - w->from >= w->count) continue;
        if (record_of(k, w->records[index - w->from])->term == term) return true;
    }
    return false;
}

enum durable_gap durable_entry_gap(struct checks *k, node_id id, uint64_t index, uint64_t term) {
    const struct node_shadow *n = &k->nodes[id];
    bool is_in_memory = n->is_alive && term_in(k, &n->memory, index) == term;
    if (sees(k, SEES_DISK)) {
        if (is_pending(k, id, index, term)) return GAP_UNSYNCED;
        return is_in_memory ? GAP_UNWRITTEN : GAP_ABSENT;
    }
    const struct probe *p = written_state(k, id);
    if (p != NULL && (index <= p->view.snapshot.index || term_in_probe(p, index) == term))
        return GAP_UNSYNCED;
    /* A view that is behind may lack an entry that the node has, or have one that it has replaced. */
    if (shadow_is_behind(k, id)) return GAP_UNKNOWN;
    if (!is_in_memory) return GAP_ABSENT;
    return p != NULL ? gap_since(k, id, NULL) : GAP_UNKNOWN;
}

/* ---- the same in words ---- */

struct node_text durable_gap_text(enum durable_gap gap, const char *what) {
    static const char *const words[][2] = {
        [GAP_UNKNOWN] = {"would restart without", ""},
        [GAP_ABSENT] = {"does not have", ""},
        [GAP_UNWRITTEN] = {"has not written", ""},
        [GAP_UNSYNCED] = {"has written", ", but not synced it"},
        [GAP_NOT_RESTORED] = {"either has not written", ", or does not restore it when it starts"},
        [GAP_FORGOTTEN] = {"has forgotten", " in a crash"}};
    struct node_text out;
    struct text t = text_begin(out.text, sizeof out.text);
    text_add(&t, "%s %s%s", words[gap][0], what, words[gap][1]);
    return out;
}

static void add_losses(struct text *t, const struct checks *k, node_id id, enum durable_gap gap) {
    uint32_t count = k->cluster->disk_driver->unsynced(k->cluster, id);
    if (sees(k, SEES_DISK)) {
        if (gap == GAP_UNSYNCED) text_add(t, ", because its write is still pending");
    } else if (count == 0 && !k->cluster->processes[id].is_alive) {
        const struct files *files = k->cluster->disk_driver->files(k->cluster, id);
        if (files != NULL && files_lost(files)[0] != 0)
            text_add(t, "; its crash has lost %s", files_lost(files));
    } else if (count == 0) {
        if (gap == GAP_UNSYNCED) text_add(t, ", because it writes only later in its event");
        else text_add(t, ", although it has synced all that it has written");
    } else if (gap == GAP_UNSYNCED || gap == GAP_UNKNOWN) {
        text_add(t, " after a power loss, which would lose ");
        probe_add_losses(t, k->cluster, id);
    } else {
        text_add(t, ", even if its unsynced writes survived");
    }
}

void durable_cite_vote(struct checks *k, node_id id, enum durable_gap gap) {
    if (k->found.latest == NULL) return;
    const struct node_shadow *n = &k->nodes[id];
    const struct node_view stored = {.term = n->term, .vote = n->vote};
    const struct node_view *v = sees(k, SEES_DISK) ? &stored : durable_view(k->cluster, id);
    if (v == NULL) {
        history_cite_state(k, id);
        return;
    }
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    text_add(&t, "n%u would restart in term %" PRIu64 " with %s", id, v->term,
             vote_text(v->vote).text);
    if (gap != GAP_ABSENT && gap != GAP_FORGOTTEN) add_losses(&t, k, id, gap);
    check_cite(&k->found, 0, id, "%s", line);
}

/* `term` is that of the log's entry at `index`; 0: it has none. */
static void add_log(struct text *t, uint64_t index, uint64_t term, uint64_t last) {
    if (term != 0) text_add(t, "an entry of term %" PRIu64 " at index %" PRIu64, term, index);
    else text_add(t, "a log that ends at index %" PRIu64, last);
}

void durable_cite_entry(struct checks *k, node_id id, uint64_t index, uint64_t term) {
    if (k->found.latest == NULL) return;
    const struct node_shadow *n = &k->nodes[id];
    enum durable_gap gap = durable_entry_gap(k, id, index, term);
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    if (gap == GAP_ABSENT && n->is_alive) {
        text_add(&t, "n%u does not have entry %" PRIu64 " of term %" PRIu64 ", but ", id, index,
                 term);
        add_log(&t, index, term_in(k, &n->memory, index), n->memory.last);
    } else if (sees(k, SEES_DISK)) {
        text_add(&t, "n%u would restart with ", id);
        add_log(&t, index, term_in(k, &n->disk, index), n->disk.last);
    } else if (durable_view(k->cluster, id) != NULL) {
        const struct probe *p = probe_durable(k->cluster, id);
        text_add(&t, "n%u would restart with ", id);
        add_log(&t, index, term_in_probe(p, index), p->view.last);
    } else {
        return;
    }
    if (gap != GAP_ABSENT) add_losses(&t, k, id, gap);
    check_cite(&k->found, 0, id, "%s", line);
}
