/* comparison.c - checks the results of machines, and describes how they differ. */
#include "comparison.h"

#include <stdio.h>

#include "base/common/hash.h"
#include "excerpt.h"

void comparison_report(struct replicas *r, enum message_id message,
                       struct violation_fields fields) {
    if (r->violation.is_found) return;
    r->violation = violation_make(message, 0, &fields);
    r->failed_node = (uint32_t)fields.node;
}

/* ---- calls ---- */

static void report_panic(void *replica, const char *kind, const char *text) {
    const struct replica *p = replica;
    struct replicas *r = p->owner;
    if (r->violation.is_found) return;
    char reason[VIOLATION_TEXT_SIZE];
    snprintf(reason, sizeof reason, "%.*s", (int)strcspn(text, "\n"), text);
    REPORT(r, MESSAGE_MACHINE_PANICKED, .node = p->node, .kind = kind, .reason = reason);
}

bool comparison_start(struct replicas *r, uint32_t machine, const char *event) {
    struct replica *p = comparison_machine(r, machine);
    uint32_t node = machine < REPLICAS_MAX ? machine : 0;
    p->node = node;
    p->owner = r;
    p->failed = report_panic;
    if (!replica_prepare(p, machine == MODEL ? r->model : r->impl)) {
        r->history.failure = "cannot start a state machine: out of memory";
        return false;
    }
    struct files_model model = r->files_model;
    model.has_pages = p->environment != nullptr; /* It uses the files of the C library. */
    model.directory_order = files_directory_order(model.directory_order, machine);
    if (p->directory != nullptr) directory_set_model(p->directory, model);
    p->libc.random = hash_apply(r->node_seed, machine, r->start_count++);
    const char *error = replica_start(p);
    if (error == nullptr) return true;
    struct excerpt reason = excerpt_of(error, strlen(error));
    REPORT(r, MESSAGE_RECOVERY_FAILED, .node = node, .reason = reason.text, .event = event);
    replica_stop(p);
    return false;
}

bool comparison_start_empty(struct replicas *r, uint32_t machine) {
    replica_clear(&r->machines[machine]);
    return comparison_start(r, machine, "a start without files");
}

static size_t checked(struct replicas *r, const char *function, size_t size, size_t max) {
    if (size <= max) return size;
    REPORT(r, MESSAGE_MACHINE_OVERFLOW, .function = function, .size = size, .limit = max);
    return 0;
}

size_t comparison_save(struct replicas *r, uint32_t machine) {
    size_t size = replica_save(comparison_machine(r, machine), r->saved);
    return checked(r, "save", size, sizeof r->saved);
}

size_t comparison_apply(struct replicas *r, uint32_t machine, const struct record *record,
                        const struct replica_entry *entry, char reply[MACHINE_REPLY_MAX]) {
    struct machine_command command = {.text = history_data(&r->history, record->command),
                                      .size = record->command.size,
                                      .time_us = record->time_us,
                                      .index = entry->index,
                                      .client = entry->client,
                                      .serial = entry->serial};
    if (entry->index > r->last_index) r->last_index = entry->index;
    size_t size = replica_apply(comparison_machine(r, machine), &command, reply);
    return checked(r, "apply", size, MACHINE_REPLY_MAX);
}

size_t comparison_query(struct replicas *r, uint32_t machine, const struct request *request,
                        char reply[MACHINE_REPLY_MAX]) {
    size_t size = replica_query(comparison_machine(r, machine), request, reply);
    return checked(r, "query", size, MACHINE_REPLY_MAX);
}

bool comparison_request(struct replicas *r, uint64_t operation, bool is_query,
                        struct request *out) {
    bool is_own = operation >= comparison_own_query(OWN_QUERIES - 1);
    const struct name *name = is_own ? nullptr : history_find_name(&r->history, operation);
    if (name != nullptr) {
        out->size = name->request.size;
        memcpy(out->bytes, history_data(&r->history, name->request), out->size + 1);
        return true;
    }
    struct request_random source = request_random(r->node_seed, operation, is_query);
    source.recall = history_recall;
    source.context = &r->history;
    size_t size = request_draw(r->impl, &source.random_source, is_query, out);
    checked(r, "draw_bytes", size, REQUEST_SIZE_MAX);
    if (out->size > 0)
        return is_own || !source.has_recalled || history_name(&r->history, operation, out);
    struct excerpt drawn = excerpt_of(out->bytes, out->size);
    REPORT(r, MESSAGE_MACHINE_DRAW, .request = drawn.text);
    return false;
}

/* ---- states ---- */

/* Adds the first difference between the machine's saved bytes and `expected` to the fields, and
 * reports the message. The excerpts start at a multiple of 4, because most numbers do. */
__attribute__((cold)) static void report_bytes(struct replicas *r, uint32_t machine,
                                               struct span expected, enum message_id message,
                                               struct violation_fields fields) {
    constexpr int ALIGNMENT = 4;
    const unsigned char *bytes = history_data(&r->history, expected);
    size_t size = comparison_save(r, machine), at = 0;
    while (at < size && at < expected.size && r->saved[at] == bytes[at]) at++;
    at -= at % ALIGNMENT;
    struct excerpt_pair states =
        excerpt_difference(r->saved + at, size - at, bytes + at, expected.size - at);
    fields.function = "save";
    fields.offset = at;
    fields.actual = states.actual.text;
    fields.expected = states.expected.text;
    comparison_report(r, message, fields);
}

uint32_t comparison_recall(struct replicas *r, uint32_t record) {
    const struct history *h = &r->history;
    struct span bytes = h->records[record].bytes;
    if (record + 1 == h->record_count || !comparison_start_empty(r, SCRATCH)) return REFERENCE;
    if (record == 0) return SCRATCH;
    struct replica *scratch = comparison_machine(r, SCRATCH);
    comparison_count(r, CASE_MACHINE_LOAD);
    bool is_loaded = replica_load(scratch, history_data(h, bytes), bytes.size);
    if (is_loaded && history_equals(h, bytes, r->saved, comparison_save(r, SCRATCH)))
        return SCRATCH;
    struct violation_fields fields = {.index = h->records[record].entry.index,
                                      .event = "a round-trip test",
                                      .call = scratch->libc.called};
    if (is_loaded) report_bytes(r, SCRATCH, bytes, MESSAGE_LOAD_DIFFERS, fields);
    else comparison_report(r, MESSAGE_LOAD_FAILED, fields);
    return SCRATCH;
}

bool comparison_has_state(struct replicas *r, uint32_t node) {
    const struct history *h = &r->history;
    size_t size = comparison_save(r, node);
    return history_equals(h, h->records[r->positions[node].record].bytes, r->saved, size);
}

void comparison_report_state(struct replicas *r, uint32_t node, enum message_id message,
                             struct violation_fields fields) {
    char actual[MACHINE_TEXT_MAX], expected[MACHINE_TEXT_MAX];
    uint32_t record = r->positions[node].record;
    fields.node = node;
    fields.call = r->machines[node].libc.called;
    size_t actual_size = replica_describe(comparison_machine(r, node), actual);
    size_t expected_size =
        replica_describe(comparison_machine(r, comparison_recall(r, record)), expected);
    if (actual_size == expected_size && memcmp(actual, expected, actual_size) == 0) {
        report_bytes(r, node, r->history.records[record].bytes, message, fields);
        return;
    }
    struct excerpt_pair states = excerpt_difference(actual, actual_size, expected, expected_size);
    fields.function = "describe";
    fields.actual = states.actual.text;
    fields.expected = states.expected.text;
    comparison_report(r, message, fields);
}
