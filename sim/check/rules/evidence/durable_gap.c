/* durable_gap.c - finds out by a second probe what a node has written, and puts that into words. */
#include "durable_gap.h"

#include "base/common/text.h"
#include "check/rules/durable.h"
#include "check/rules/hosted/unseen.h"
#include "cluster/world/probe.h"
#include "history_cite.h"

/* The node after a crash that loses no write. nullptr: it would fail, or never crashes, or its
 * writes are effects, which reach no file before they are durable. */
static const struct probe *written_state(const struct checks *k, node_id id) {
    if (!node_may_crash(k->cluster->impl) || sees(k, SEES_EFFECTS)) return nullptr;
    const struct probe *p = probe_written(k->cluster, id);
    return p->has_failed ? nullptr : p;
}

static const struct pending_write *pending_at(const struct node_shadow *n, uint32_t nth) {
    return &n->writes[(n->first + nth) % DISK_WRITES_MAX];
}

/* The written state lacks what the node has had since `event`, which may be nullptr. */
static enum durable_gap gap_since(const struct checks *k, node_id id,
                                  const struct history_event *event) {
    if (history_crash_after(k, id, event) != nullptr) return GAP_FORGOTTEN;
    if (sees(k, SEES_DISK)) return GAP_UNWRITTEN;
    if (!k->cluster->processes[id].is_alive) return GAP_UNKNOWN; /* Its crash may have taken it. */
    const struct files *files = k->cluster->disk_driver->files(k->cluster, id);
    bool is_change = event != nullptr && event->type == HISTORY_CHANGE;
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
        if (p == nullptr) return GAP_UNKNOWN;
        if (p->view.term >= term) return GAP_UNSYNCED;
    }
    if (cluster_view(k->cluster, id)->term < term && !unseen_is_behind(k, id)) return GAP_ABSENT;
    const struct history_event *entered = history_term(k, id, term);
    bool has_entered_again = history_crash_after(k, id, entered) != nullptr;
    return gap_since(k, id, has_entered_again ? nullptr : entered);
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
        if (p == nullptr) return has_vote || vote != nullptr ? GAP_UNKNOWN : GAP_ABSENT;
        if (p->view.term == term && p->view.vote == candidate) return GAP_UNSYNCED;
        if (p->view.term > term) return vote != nullptr ? GAP_UNKNOWN : GAP_ABSENT;
    }
    if (vote == nullptr && !has_vote) return GAP_ABSENT;
    bool has_voted_again = has_vote && history_crash_after(k, id, vote) != nullptr;
    return gap_since(k, id, has_voted_again ? nullptr : vote);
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
    if (p != nullptr && (index <= p->view.snapshot.index || term_in_probe(p, index) == term))
        return GAP_UNSYNCED;
    /* A view that is behind may lack an entry that the node has, or have one that it has replaced. */
    if (unseen_is_behind(k, id)) return GAP_UNKNOWN;
    if (!is_in_memory) return GAP_ABSENT;
    return p != nullptr ? gap_since(k, id, nullptr) : GAP_UNKNOWN;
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
        if (files != nullptr && files_lost(files)[0] != 0)
            text_add(t, "; its crash has lost %s", files_lost(files));
    } else if (count == 0) {
        if (gap == GAP_UNSYNCED) text_add(t, ", because it writes only later in its event");
        else if (!node_requires(k->cluster->impl, HOST_NO_POWER_LOSS))
            text_add(t, ", although it has synced all that it has written");
    } else if (gap == GAP_UNSYNCED || gap == GAP_UNKNOWN) {
        text_add(t, " after a power loss, which would lose ");
        probe_add_losses(t, k->cluster, id);
    } else {
        text_add(t, ", even if its unsynced writes survived");
    }
}

void durable_cite_vote(struct checks *k, node_id id, enum durable_gap gap) {
    if (k->found.latest == nullptr) return;
    const struct node_shadow *n = &k->nodes[id];
    const struct node_view stored = {.term = n->term, .vote = n->vote};
    const struct node_view *v = sees(k, SEES_DISK) ? &stored : durable_view(k->cluster, id);
    if (v == nullptr) {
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
static void add_log(struct text *t, const struct cluster *c, uint64_t index, uint64_t term,
                    uint64_t last) {
    if (term != 0)
        text_add(t, "an entry of term %" PRIu64 " at index %" PRIu64, term,
                 cluster_own_index(c, index));
    else text_add(t, "a log that ends at index %" PRIu64, cluster_own_index(c, last));
}

void durable_cite_entry(struct checks *k, node_id id, uint64_t index, uint64_t term) {
    if (k->found.latest == nullptr) return;
    const struct node_shadow *n = &k->nodes[id];
    enum durable_gap gap = durable_entry_gap(k, id, index, term);
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    if (gap == GAP_ABSENT && n->is_alive) {
        text_add(&t, "n%u does not have entry %" PRIu64 " of term %" PRIu64 ", but ", id,
                 cluster_own_index(k->cluster, index), term);
        add_log(&t, k->cluster, index, term_in(k, &n->memory, index), n->memory.last);
    } else if (sees(k, SEES_DISK)) {
        text_add(&t, "n%u would restart with ", id);
        add_log(&t, k->cluster, index, term_in(k, &n->disk, index), n->disk.last);
    } else if (durable_view(k->cluster, id) != nullptr) {
        const struct probe *p = probe_durable(k->cluster, id);
        text_add(&t, "n%u would restart with ", id);
        add_log(&t, k->cluster, index, term_in_probe(p, index), p->view.last);
    } else {
        return;
    }
    if (gap != GAP_ABSENT) add_losses(&t, k, id, gap);
    check_cite(&k->found, 0, id, "%s", line);
}
