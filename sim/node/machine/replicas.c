/* replicas.c - executes commands at nodes, and compares each result with the record of the
 * reference. */
#include "replicas.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/common/hash.h"
#include "excerpt.h"
#include "model.h"
#include "reopen.h"

/* ---- runs ---- */

struct replicas *replicas_new(const struct machine_impl *impl, const struct machine_impl *model) {
    struct replicas *r = calloc(1, sizeof *r);
    if (r == nullptr) return nullptr;
    r->impl = impl;
    r->model = model;
    r->node_end = REPLICAS_MAX;
    return r;
}

void replicas_free(struct replicas *r) {
    if (r == nullptr) return;
    for (uint32_t i = 0; i < MACHINES; i++) replica_free(&r->machines[i]);
    for (uint32_t i = 0; i < REPLICAS_MAX; i++) free(r->positions[i].staged.data);
    history_free(&r->history);
    free(r);
}

void replicas_stop(struct replicas *r) {
    for (uint32_t i = 0; i < r->node_end; i++) replica_stop(&r->machines[i]);
    replica_stop(&r->machines[SCRATCH]);
    replica_stop(&r->machines[MODEL]);
}

/* Adds the present state of the reference. False: there is no room. */
static bool add_record(struct replicas *r, struct record *record) {
    size_t size = comparison_save(r, REFERENCE);
    return history_keep(&r->history, r->saved, size, &record->bytes) &&
           history_add(&r->history, record);
}

void replicas_count_in(struct replicas *r, struct case_counts *counts) { r->counts = counts; }

void replicas_set_files_model(struct replicas *r, struct files_model model) {
    r->files_model = model;
}

void replicas_reset(struct replicas *r, uint32_t node_seed) {
    r->node_seed = node_seed;
    r->start_count = 0;
    r->last_index = 0;
    r->violation.is_found = false;
    history_clear(&r->history);
    replicas_stop(r);
    for (uint32_t node = 1; node < r->node_end; node++) replicas_wipe(r, node);
    r->node_end = 1;
    replicas_set_clocks(r, 0, WALL_CLOCK_EPOCH_US);
    if (comparison_start_empty(r, REFERENCE)) add_record(r, &(struct record){0});
    if (r->model != nullptr) (void)comparison_start_empty(r, MODEL);
}

const struct violation *replicas_violation(const struct replicas *r) {
    return r->violation.is_found ? &r->violation : nullptr;
}

const char *replicas_undecided(const struct replicas *r) { return r->history.failure; }

/* ---- texts ---- */

void replicas_name(struct replicas *r, uint64_t operation, const char *text) {
    struct request request;
    if (!request_parse(text, &request))
        r->history.failure = "a command or query has more than the 1,023 bytes of machine.h";
    history_name(&r->history, operation, &request);
}

bool replicas_text(struct replicas *r, uint64_t operation, bool is_query,
                   char text[REQUEST_NOTATION_SIZE]) {
    struct request request;
    bool is_valid = comparison_request(r, operation, is_query, &request);
    request_print(&request, text);
    return is_valid;
}

bool replicas_reply(struct replicas *r, uint64_t operation, char text[REPLICA_REPLY_SIZE]) {
    const struct history *h = &r->history;
    const struct name *name = history_find_name(h, operation);
    const struct span *reply = name != nullptr && name->has_reply ? &name->reply : nullptr;
    for (uint32_t i = h->record_count; i-- > 1 && reply == nullptr;)
        if (h->records[i].entry.operation == operation) reply = &h->records[i].reply;
    struct text t = text_begin(text, REPLICA_REPLY_SIZE);
    if (reply != nullptr) excerpt_add_whole(&t, history_data(h, *reply), reply->size);
    return reply != nullptr;
}

/* ---- starts and snapshots ---- */

void replicas_set_clocks(struct replicas *r, uint64_t monotonic_us, uint64_t wall_us) {
    r->monotonic_us = monotonic_us;
    r->wall_us = wall_us;
}

void replicas_crash(struct replicas *r, uint32_t node, struct directory_crash crash) {
    if (!r->machines[node].is_running) return;
    replica_stop(comparison_machine(r, node));
    if (r->impl->open != nullptr) reopen_crash(r, node, crash);
}

void replicas_wipe(struct replicas *r, uint32_t node) {
    struct position *p = &r->positions[node];
    replica_clear(&r->machines[node]);
    p->is_lost = true;
    p->is_changing = false;
    p->finished = 0;
    p->staged.size = 0;
}

/* Loads a snapshot, which must restore the state of the record. A machine whose files have brought it
 * that far keeps its state. */
static void load(struct replicas *r, uint32_t node, uint32_t record, const void *bytes, size_t size,
                 const char *event) {
    struct position *p = &r->positions[node];
    uint64_t index = r->history.records[record].entry.index;
    p->applied = record;
    if (r->impl->open != nullptr && p->record >= record) return;
    comparison_count(r, CASE_MACHINE_LOAD);
    reopen_begin_change(p, record);
    if (!replica_load(comparison_machine(r, node), bytes, size)) {
        REPORT(r, MESSAGE_LOAD_FAILED, .node = node, .index = index, .event = event);
        p->is_lost = true; /* Its memory may be in any state. */
    } else if (!comparison_has_state(r, node)) {
        comparison_report_state(r, node, MESSAGE_LOAD_DIFFERS,
                                (struct violation_fields){.index = index, .event = event});
    }
}

static void ask_all(struct replicas *r, uint32_t node) {
    for (uint32_t i = 0; i < OWN_QUERIES; i++) replicas_query(r, node, comparison_own_query(i));
}

void replicas_start(struct replicas *r, uint32_t node, uint64_t state, bool has_snapshot) {
    struct position *p = &r->positions[node];
    uint32_t record = history_find(&r->history, state);
    if (comparison_is_over(r)) return;
    if (node >= r->node_end) r->node_end = node + 1;
    replicas_crash(r, node, (struct directory_crash){0});
    p->staged.size = 0;
    p->is_lost = record == r->history.record_count;
    p->record = p->applied = record;
    if (r->impl->open == nullptr) (void)comparison_start_empty(r, node);
    else reopen_check(r, node);
    if (r->impl->open != nullptr && p->record > 0) ask_all(r, node);
    if (p->is_lost || comparison_is_over(r) || !has_snapshot) return;
    struct span bytes = r->history.records[record].bytes;
    load(r, node, record, history_data(&r->history, bytes), bytes.size, "a restart");
}

void replicas_stage(struct replicas *r, uint32_t node, uint64_t state, uint64_t size,
                    uint64_t offset, uint64_t length) {
    struct history *h = &r->history;
    struct buffer *staged = &r->positions[node].staged;
    uint32_t record = history_find(h, state);
    if (record == h->record_count || h->failure != nullptr) return;
    struct span bytes = h->records[record].bytes;
    size_t from = bytes.size * offset / size, to = bytes.size * (offset + length) / size;
    if (!buffer_reserve(staged, bytes.size)) {
        h->failure = "cannot store a snapshot: out of memory";
        return;
    }
    if (offset == 0) memset(staged->data, 0, bytes.size);
    memcpy(staged->data + from, (const char *)history_data(h, bytes) + from, to - from);
    staged->size = bytes.size;
}

void replicas_restore(struct replicas *r, uint32_t node, uint64_t state) {
    struct position *p = &r->positions[node];
    uint32_t record = history_find(&r->history, state);
    if (comparison_is_over(r)) return;
    p->is_lost = record == r->history.record_count;
    if (p->is_lost) return;
    load(r, node, record, p->staged.data, p->staged.size, "a snapshot installation");
    ask_all(r, node);
}

/* ---- commands ---- */

void replicas_append(struct replicas *r, uint64_t index, uint64_t term, uint64_t operation) {
    history_stamp(&r->history, &(struct timestamp){index, term, operation, r->wall_us});
}

static bool advance_reference(struct replicas *r, uint64_t state,
                              const struct replica_entry *entry) {
    const struct timestamp *stamp = history_find_timestamp(&r->history, entry);
    struct record record = {
        .state = state, .time_us = stamp != nullptr ? stamp->time_us : r->wall_us, .entry = *entry};
    struct request command;
    if (!comparison_request(r, entry->operation, false, &command) ||
        !history_keep(&r->history, command.bytes, command.size, &record.command))
        return false;
    size_t size = comparison_apply(r, REFERENCE, &record, entry, r->reply);
    return history_keep(&r->history, r->reply, size, &record.reply) && add_record(r, &record);
}

/* If the machine has read a clock or random bytes, its state is reported rather than its reply, because
 * that difference lasts. */
static void execute(struct replicas *r, uint32_t node, const struct record *record,
                    const struct replica_entry *entry) {
    const struct history *h = &r->history;
    const char **called = &r->machines[node].libc.called;
    size_t size = comparison_apply(r, node, record, entry, r->reply);
    bool has_reply = history_equals(h, record->reply, r->reply, size);
    bool has_state = comparison_has_state(r, node);
    comparison_count(r, entry->is_again ? CASE_MACHINE_RETRY : CASE_MACHINE_COMMAND);
    if (has_reply && has_state) {
        *called = nullptr;
        return;
    }
    struct excerpt command = excerpt_of(history_data(h, record->command), record->command.size);
    if (!has_state && (has_reply || *called != nullptr)) {
        comparison_report_state(
            r, node, entry->is_again ? MESSAGE_RETRY_WRITES : MESSAGE_STATE_DIVERGED,
            (struct violation_fields){.request = command.text, .index = entry->index});
        return;
    }
    struct excerpt_pair replies =
        excerpt_difference(r->reply, size, history_data(h, record->reply), record->reply.size);
    REPORT(r, entry->is_again ? MESSAGE_WRONG_RETRY_REPLY : MESSAGE_WRONG_REPLY, .node = node,
           .request = command.text, .index = entry->index, .actual = replies.actual.text,
           .expected = replies.expected.text, .call = *called);
}

/* A command that comes again gets the reply of the first time, and changes nothing. Machines know
 * only the last command of each client. */
static void apply_again(struct replicas *r, uint32_t node, const struct replica_entry *entry) {
    const struct record *records = r->history.records;
    uint32_t i = r->positions[node].record;
    if (!(r->impl->supports & MACHINE_HAS_RETRIES) || r->positions[node].applied < i) return;
    while (i > 0 && records[i].entry.client != entry->client) i--;
    if (records[i].entry.operation == entry->operation) execute(r, node, &records[i], entry);
}

static void check_invariant(struct replicas *r, uint32_t node, const struct replica_entry *entry) {
    char text[MACHINE_TEXT_MAX];
    size_t size = replica_invariant(comparison_machine(r, node), r->reply);
    comparison_count(r, CASE_MACHINE_INVARIANT);
    if (size == 0) return;
    if (size > sizeof r->reply) {
        REPORT(r, MESSAGE_MACHINE_OVERFLOW, .function = "invariant", .size = size,
               .limit = sizeof r->reply);
        return;
    }
    snprintf(text, sizeof text, "%.*s", (int)size, r->reply);
    REPORT(r, MESSAGE_INVARIANT_FAILED, .node = node, .index = entry->index, .reason = text);
}

/* The model comes last, because a machine that differs from itself also differs from the model. */
void replicas_apply(struct replicas *r, uint32_t node, const struct replica_entry *entry) {
    constexpr int ASK_EVERY = 8;
    struct position *p = &r->positions[node];
    if (p->is_lost || comparison_is_over(r)) return;
    if (entry->is_again) {
        apply_again(r, node, entry);
        return;
    }
    const struct history *h = &r->history;
    uint64_t state = hash_apply(h->records[p->applied].state, entry->term, entry->operation);
    bool is_new = p->applied + 1 == h->record_count;
    if (is_new && !advance_reference(r, state, entry)) return;
    p->is_lost = h->records[++p->applied].state != state;
    if (p->is_lost || p->applied <= p->record) return;
    reopen_begin_change(p, p->applied);
    execute(r, node, &h->records[p->record], entry);
    if (r->impl->invariant != nullptr) check_invariant(r, node, entry);
    if (entry->index % ASK_EVERY == 0)
        replicas_query(r, node, comparison_own_query(entry->index / ASK_EVERY));
    if (is_new && r->model != nullptr && !comparison_is_over(r)) model_advance(r);
}

/* ---- queries ---- */

/* A machine must say the same when it is asked twice. */
void replicas_query(struct replicas *r, uint32_t node, uint64_t operation) {
    struct position *p = &r->positions[node];
    struct request request;
    if (p->is_lost || comparison_is_over(r) || !comparison_request(r, operation, true, &request))
        return;
    uint32_t others[] = {comparison_recall(r, p->record), node};
    size_t size = comparison_query(r, node, &request, r->reply);
    comparison_count(r, CASE_MACHINE_QUERY);
    for (int i = 0; i < 2; i++) {
        size_t other_size = comparison_query(r, others[i], &request, r->again);
        if (other_size == size && memcmp(r->again, r->reply, size) == 0) continue;
        struct excerpt_pair replies = excerpt_difference(r->reply, size, r->again, other_size);
        struct excerpt query = excerpt_of(request.bytes, request.size);
        if (i == 0)
            REPORT(r, MESSAGE_WRONG_QUERY_REPLY, .node = node, .request = query.text,
                   .actual = replies.actual.text, .expected = replies.expected.text,
                   .call = r->machines[node].libc.called);
        else
            REPORT(r, MESSAGE_QUERY_UNSTABLE, .node = node, .request = query.text,
                   .expected = replies.actual.text, .actual = replies.expected.text);
        return;
    }
    bool is_own = operation >= comparison_own_query(OWN_QUERIES - 1);
    struct name *name = is_own ? nullptr : history_find_name(&r->history, operation);
    if (name != nullptr) name->has_reply = history_keep(&r->history, r->reply, size, &name->reply);
    if (!comparison_has_state(r, node))
        comparison_report_state(r, node, MESSAGE_QUERY_WRITES, (struct violation_fields){0});
    r->machines[node].libc.called = nullptr;
    if (r->model != nullptr && !is_own) model_query(r, &request);
}

/* ---- the states, for a report ---- */

static void describe_replica(struct replicas *r, uint32_t node, uint32_t record,
                             struct replica_state *out) {
    const struct history *h = &r->history;
    char words[MACHINE_TEXT_MAX];
    struct text text = text_begin(out->text, sizeof out->text);
    size_t size = comparison_save(r, node);
    out->is_known = true;
    out->differs = !history_equals(h, h->records[record].bytes, r->saved, size);
    out->is_latest = record + 1 == h->record_count;
    out->index = h->records[record].entry.index;
    if (r->impl->describe == nullptr) excerpt_add_whole(&text, r->saved, size);
    else excerpt_add_whole(&text, words, replica_describe(comparison_machine(r, node), words));
}

void replicas_describe(struct replicas *r, struct replica_states *out) {
    if (!r->violation.is_found || r->history.record_count == 0) return;
    const struct directory *files = r->machines[r->failed_node].directory;
    if (files != nullptr) out->crashes = *directory_crashes(files);
    for (uint32_t node = 0; node < r->node_end; node++) {
        const struct position *p = &r->positions[node];
        if (!r->machines[node].is_running || p->is_lost) continue;
        uint32_t record = node == REFERENCE ? r->history.record_count - 1 : p->record;
        describe_replica(r, node, record, &out->nodes[node]);
    }
}
