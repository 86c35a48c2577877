/* replicas.c - executes commands at nodes, and compares each result with the record of the
 * reference. */
#include "replicas.h"

#include <assert.h>
#include <stdalign.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "excerpt.h"
#include "hash.h"
#include "machines.h"

/* Bytes that grow. A run that needs no more than the runs before it allocates nothing. */
struct buffer {
    unsigned char *data;
    size_t size, capacity;
};

struct span {
    size_t at, size; /* In the buffer `bytes`. */
};

/* The reference after a command. Record 0 is the empty machine. */
struct record {
    uint64_t state; /* The hash of all commands so far. */
    struct replica_entry entry;
    struct span text, reply, bytes;
};

struct replica {
    bool has_memory; /* It was started, and not yet stopped. */
    bool is_lost;    /* Its state is none of the reference: the checks of Raft know why. */
    uint32_t record; /* The record that it has reached. */
    struct buffer staged;
};

struct name {
    uint64_t operation;
    struct span text;  /* In the buffer `name_texts`. */
    bool has_reply;    /* The name is that of a question, which was answered. */
    struct span reply; /* In the buffer `bytes`. */
};

/* The reference is replica 0. The scratch machine answers for states of the past. */
enum { REFERENCE = 0, SCRATCH = REPLICAS_MAX, MACHINES = REPLICAS_MAX + 1 };

/* The records of a run may take so many bytes. */
enum { RECORDS_BYTES_MAX = 1 << 28 };

struct replicas {
    const struct machine_impl *impl;
    uint32_t dice;
    size_t stride;
    unsigned char *memory;
    struct replica replicas[MACHINES];
    struct record *records;
    uint32_t record_count, record_capacity;
    struct buffer bytes;
    struct name *names;
    uint32_t name_count, name_capacity;
    struct buffer name_texts;
    struct violation violation;
    const char *undecided;
    char text[MACHINE_TEXT_MAX];
    char reply[MACHINE_REPLY_MAX], again[MACHINE_REPLY_MAX];
    unsigned char saved[MACHINE_BYTES_MAX];
};

/* ---- memory ---- */

static bool reserve(struct buffer *b, size_t size) {
    if (size <= b->capacity) return true;
    size_t capacity = b->capacity == 0 ? 4096 : b->capacity;
    while (capacity < size) capacity *= 2;
    unsigned char *data = realloc(b->data, capacity);
    if (data == NULL) return false;
    b->data = data;
    b->capacity = capacity;
    return true;
}

/* False: there is no room, and the run is undecided. A machine may read its bytes as numbers:
 * therefore they are aligned. */
static bool keep(struct replicas *r, const void *data, size_t size, struct span *out) {
    enum { ALIGNMENT = 16 };
    r->bytes.size = (r->bytes.size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    if (r->bytes.size + size > RECORDS_BYTES_MAX || !reserve(&r->bytes, r->bytes.size + size)) {
        r->undecided = "the saved states of the state machine exceed the memory limit";
        return false;
    }
    *out = (struct span){r->bytes.size, size};
    memcpy(r->bytes.data + r->bytes.size, data, size);
    r->bytes.size += size;
    return true;
}

static void *machine_of(const struct replicas *r, uint32_t node) {
    return r->memory + r->stride * node;
}

struct replicas *replicas_new(const struct machine_impl *impl) {
    struct replicas *r = calloc(1, sizeof *r);
    if (r == NULL) return NULL;
    r->impl = impl;
    r->stride = (impl->size + 15) / 16 * 16;
    r->memory = aligned_alloc(16, r->stride * MACHINES);
    if (r->memory != NULL) return r;
    free(r);
    return NULL;
}

static void stop_machine(struct replicas *r, uint32_t node) {
    if (r->replicas[node].has_memory && r->impl->stop != NULL) r->impl->stop(machine_of(r, node));
    r->replicas[node].has_memory = false;
}

static void start_machine(struct replicas *r, uint32_t node) {
    stop_machine(r, node);
    memset(machine_of(r, node), 0, r->stride);
    r->impl->start(machine_of(r, node));
    r->replicas[node].has_memory = true;
}

void replicas_free(struct replicas *r) {
    if (r == NULL) return;
    for (uint32_t i = 0; i < MACHINES; i++) {
        stop_machine(r, i);
        free(r->replicas[i].staged.data);
    }
    free(r->memory);
    free(r->records);
    free(r->bytes.data);
    free(r->names);
    free(r->name_texts.data);
    free(r);
}

/* ---- violations ---- */

__attribute__((cold)) static void report(struct replicas *r, enum message_id message,
                                         struct violation_fields fields) {
    if (!r->violation.is_found) r->violation = violation_make(message, 0, &fields);
}
#define REPORT(r, message, ...) report(r, message, (struct violation_fields){__VA_ARGS__})

const struct violation *replicas_violation(const struct replicas *r) {
    return r->violation.is_found ? &r->violation : NULL;
}

const char *replicas_undecided(const struct replicas *r) { return r->undecided; }

/* ---- calls of a machine ---- */

/* False: the answer does not fit, which is a finding. */
static bool fits(struct replicas *r, const char *function, size_t size, size_t max) {
    if (size <= max) return true;
    REPORT(r, MESSAGE_MACHINE_OVERFLOW, .function = function, .size = size, .limit = max);
    return false;
}

static size_t save_machine(struct replicas *r, uint32_t node) {
    size_t size = r->impl->save(machine_of(r, node), r->saved, sizeof r->saved);
    return fits(r, "save", size, sizeof r->saved) ? size : 0;
}

static const void *span_data(const struct replicas *r, struct span span) {
    return r->bytes.data + span.at;
}

static bool is_same(const struct replicas *r, struct span span, const void *bytes, size_t size) {
    return span.size == size && memcmp(span_data(r, span), bytes, size) == 0;
}

static size_t apply_machine(struct replicas *r, uint32_t node, const struct record *record,
                            const struct replica_entry *entry) {
    struct machine_command command = {.text = span_data(r, record->text),
                                      .index = entry->index,
                                      .client = entry->client,
                                      .serial = entry->serial};
    size_t size = r->impl->apply(machine_of(r, node), &command, r->reply, sizeof r->reply);
    return fits(r, "apply", size, sizeof r->reply) ? size : 0;
}

/* ---- the texts of commands and questions ---- */

const char *replicas_text(struct replicas *r, uint64_t operation, bool is_question) {
    for (uint32_t i = 0; i < r->name_count; i++)
        if (r->names[i].operation == operation)
            return (const char *)r->name_texts.data + r->names[i].text.at;
    machine_draw(r->impl, r->dice, operation, is_question, r->text);
    if (machine_is_text(r->text)) return r->text;
    struct excerpt drawn = excerpt_of(r->text, strlen(r->text));
    REPORT(r, MESSAGE_MACHINE_DRAW, .request = drawn.text);
    return r->text;
}

void replicas_name(struct replicas *r, uint64_t operation, const char *text) {
    size_t size = strlen(text) + 1, at = r->name_texts.size;
    if (r->name_count == r->name_capacity) {
        uint32_t capacity = r->name_capacity == 0 ? 64 : 2 * r->name_capacity;
        struct name *names = realloc(r->names, capacity * sizeof *names);
        if (names != NULL) r->names = names;
        if (names != NULL) r->name_capacity = capacity;
    }
    if (r->name_count == r->name_capacity || !reserve(&r->name_texts, at + size)) {
        r->undecided = "cannot store the text of a command: out of memory";
        return;
    }
    memcpy(r->name_texts.data + at, text, size);
    r->name_texts.size += size;
    r->names[r->name_count++] = (struct name){.operation = operation, .text = {at, size}};
}

/* ---- the reference ---- */

/* Adds what the reference is now. False: there is no room. */
static bool add_record(struct replicas *r, struct record *record) {
    if (r->record_count == r->record_capacity) {
        uint32_t capacity = r->record_capacity == 0 ? 256 : 2 * r->record_capacity;
        struct record *records = realloc(r->records, capacity * sizeof *records);
        if (records == NULL) r->undecided = "cannot record the state machine: out of memory";
        if (records == NULL) return false;
        r->records = records;
        r->record_capacity = capacity;
    }
    size_t size = save_machine(r, REFERENCE);
    if (!keep(r, r->saved, size, &record->bytes)) return false;
    r->records[r->record_count++] = *record;
    return true;
}

static bool advance_reference(struct replicas *r, uint64_t state,
                              const struct replica_entry *entry) {
    struct record record = {.state = state, .entry = *entry};
    const char *text = replicas_text(r, entry->operation, false);
    if (!keep(r, text, strlen(text) + 1, &record.text)) return false;
    size_t size = apply_machine(r, REFERENCE, &record, entry);
    return keep(r, r->reply, size, &record.reply) && add_record(r, &record);
}

void replicas_reset(struct replicas *r, uint32_t dice) {
    r->dice = dice;
    r->record_count = r->name_count = 0;
    r->bytes.size = r->name_texts.size = 0;
    r->violation.is_found = false;
    r->undecided = NULL;
    for (uint32_t i = 0; i < MACHINES; i++) {
        stop_machine(r, i);
        r->replicas[i].is_lost = true;
        r->replicas[i].staged.size = 0;
    }
    start_machine(r, REFERENCE);
    add_record(r, &(struct record){0});
}

/* The last record of that state, among the newest first; record_count: there is none. */
static uint32_t find_record(const struct replicas *r, uint64_t state) {
    for (uint32_t i = r->record_count; i-- > 0;)
        if (r->records[i].state == state) return i;
    return r->record_count;
}

/* ---- the checks ---- */

/* Adds the first difference between the node's saved bytes and `expected` to the fields, and reports
 * the message. The excerpts start at a multiple of 4, because most numbers do. */
__attribute__((cold)) static void report_bytes(struct replicas *r, uint32_t node,
                                               struct span expected, enum message_id message,
                                               struct violation_fields fields) {
    enum { ALIGNMENT = 4 };
    const unsigned char *bytes = span_data(r, expected);
    size_t size = save_machine(r, node), at = 0;
    while (at < size && at < expected.size && r->saved[at] == bytes[at]) at++;
    at -= at % ALIGNMENT;
    struct excerpt_pair states =
        excerpt_difference(r->saved + at, size - at, bytes + at, expected.size - at);
    fields.function = "save";
    fields.offset = at;
    fields.actual = states.actual.text;
    fields.expected = states.expected.text;
    report(r, message, fields);
}

/* Returns a machine in the state of the record: the reference, or the scratch machine after loading
 * that state. */
static uint32_t recall(struct replicas *r, uint32_t record) {
    struct span bytes = r->records[record].bytes;
    if (record + 1 == r->record_count) return REFERENCE;
    start_machine(r, SCRATCH);
    if (record == 0) return SCRATCH;
    bool is_loaded = r->impl->load(machine_of(r, SCRATCH), span_data(r, bytes), bytes.size);
    if (is_loaded && is_same(r, bytes, r->saved, save_machine(r, SCRATCH))) return SCRATCH;
    struct violation_fields fields = {.index = r->records[record].entry.index,
                                      .event = "a round-trip test"};
    if (is_loaded) report_bytes(r, SCRATCH, bytes, MESSAGE_LOAD_DIFFERS, fields);
    else report(r, MESSAGE_LOAD_FAILED, fields);
    return SCRATCH;
}

static size_t describe(struct replicas *r, uint32_t node, char text[MACHINE_TEXT_MAX]) {
    if (r->impl->describe == NULL) return 0;
    size_t size = r->impl->describe(machine_of(r, node), text, MACHINE_TEXT_MAX);
    return size < MACHINE_TEXT_MAX ? size : MACHINE_TEXT_MAX - 1;
}

/* Reports that the node's state is not that of its record. The message shows the output of
 * describe(), or the saved bytes if the machine has no such function or it hides the difference. */
__attribute__((cold)) static void report_state(struct replicas *r, uint32_t node,
                                               enum message_id message,
                                               struct violation_fields fields) {
    char actual[MACHINE_TEXT_MAX], expected[MACHINE_TEXT_MAX];
    uint32_t record = r->replicas[node].record;
    size_t actual_size = describe(r, node, actual);
    size_t expected_size = describe(r, recall(r, record), expected);
    fields.node = node;
    if (actual_size == expected_size && memcmp(actual, expected, actual_size) == 0) {
        report_bytes(r, node, r->records[record].bytes, message, fields);
        return;
    }
    struct excerpt_pair states = excerpt_difference(actual, actual_size, expected, expected_size);
    fields.function = "describe";
    fields.actual = states.actual.text;
    fields.expected = states.expected.text;
    report(r, message, fields);
}

static bool has_state_of_record(struct replicas *r, uint32_t node) {
    size_t size = save_machine(r, node);
    return is_same(r, r->records[r->replicas[node].record].bytes, r->saved, size);
}

static void check_reply(struct replicas *r, uint32_t node, const struct record *record,
                        const struct replica_entry *entry, size_t size) {
    if (is_same(r, record->reply, r->reply, size)) return;
    struct excerpt command = excerpt_of(span_data(r, record->text), record->text.size - 1);
    struct excerpt_pair replies =
        excerpt_difference(r->reply, size, span_data(r, record->reply), record->reply.size);
    REPORT(r, entry->is_again ? MESSAGE_WRONG_RETRY_REPLY : MESSAGE_WRONG_REPLY, .node = node,
           .request = command.text, .index = entry->index, .actual = replies.actual.text,
           .expected = replies.expected.text);
}

static void check_state(struct replicas *r, uint32_t node, const struct record *record,
                        const struct replica_entry *entry) {
    if (has_state_of_record(r, node)) return;
    struct excerpt command = excerpt_of(span_data(r, record->text), record->text.size - 1);
    report_state(r, node, entry->is_again ? MESSAGE_RETRY_WRITES : MESSAGE_STATE_DIVERGED,
                 (struct violation_fields){.request = command.text, .index = entry->index});
}

/* Loads a snapshot, which must restore the state of the node's record. */
static void check_load(struct replicas *r, uint32_t node, const void *bytes, size_t size,
                       const char *event) {
    uint64_t index = r->records[r->replicas[node].record].entry.index;
    if (!r->impl->load(machine_of(r, node), bytes, size)) {
        REPORT(r, MESSAGE_LOAD_FAILED, .node = node, .index = index, .event = event);
        r->replicas[node].is_lost = true; /* Its memory may be in any state. */
    } else if (!has_state_of_record(r, node)) {
        report_state(r, node, MESSAGE_LOAD_DIFFERS,
                     (struct violation_fields){.index = index, .event = event});
    }
}

static void check_invariant(struct replicas *r, uint32_t node, const struct replica_entry *entry) {
    if (r->impl->invariant == NULL) return;
    size_t size = r->impl->invariant(machine_of(r, node), r->reply, sizeof r->reply);
    if (size == 0 || !fits(r, "invariant", size, sizeof r->reply)) return;
    snprintf(r->text, sizeof r->text, "%.*s", (int)size, r->reply);
    REPORT(r, MESSAGE_INVARIANT_FAILED, .node = node, .index = entry->index, .reason = r->text);
}

/* Clients ask seldom. Therefore the machine is also asked by itself: one of a few questions now and
 * then after a command, and all of them when a snapshot has replaced its state. They are the same in
 * the whole run, and do not depend on the commands: so a scenario can be shortened. */
enum { QUESTIONS = 8, ASK_EVERY = 8 };
static void ask_question(struct replicas *r, uint32_t node, uint64_t number) {
    replicas_query(r, node, UINT64_MAX - number % QUESTIONS);
}

/* ---- what happens at a node ---- */

void replicas_start(struct replicas *r, uint32_t node, uint64_t state, bool has_snapshot) {
    struct replica *p = &r->replicas[node];
    uint32_t record = find_record(r, state);
    p->staged.size = 0;
    p->is_lost = record == r->record_count;
    p->record = record;
    start_machine(r, node);
    if (p->is_lost || r->undecided != NULL || !has_snapshot) return;
    struct span bytes = r->records[record].bytes;
    check_load(r, node, span_data(r, bytes), bytes.size, "a restart");
}

/* A command that comes again gets the reply of the first time, and changes nothing. Machines know
 * only the last command of each client. */
static void apply_again(struct replicas *r, uint32_t node, const struct replica_entry *entry) {
    if (!(r->impl->supports & MACHINE_HAS_RETRIES)) return;
    uint32_t i = r->replicas[node].record;
    while (i > 0 && r->records[i].entry.client != entry->client) i--;
    if (r->records[i].entry.operation != entry->operation) return;
    check_reply(r, node, &r->records[i], entry, apply_machine(r, node, &r->records[i], entry));
    check_state(r, node, &r->records[i], entry);
}

void replicas_apply(struct replicas *r, uint32_t node, const struct replica_entry *entry) {
    struct replica *p = &r->replicas[node];
    if (p->is_lost || r->undecided != NULL || r->violation.is_found) return;
    if (entry->is_again) {
        apply_again(r, node, entry);
        return;
    }
    uint64_t state = hash_apply(r->records[p->record].state, entry->term, entry->operation);
    if (p->record + 1 == r->record_count && !advance_reference(r, state, entry)) return;
    const struct record *record = &r->records[++p->record];
    p->is_lost = record->state != state;
    if (p->is_lost) return;
    check_reply(r, node, record, entry, apply_machine(r, node, record, entry));
    check_state(r, node, record, entry);
    check_invariant(r, node, entry);
    if (entry->index % ASK_EVERY == 0) ask_question(r, node, entry->index / ASK_EVERY);
}

void replicas_stage(struct replicas *r, uint32_t node, uint64_t state, uint64_t size,
                    uint64_t offset, uint64_t length) {
    struct buffer *staged = &r->replicas[node].staged;
    uint32_t record = find_record(r, state);
    if (record == r->record_count || r->undecided != NULL) return;
    struct span bytes = r->records[record].bytes;
    size_t from = bytes.size * offset / size, to = bytes.size * (offset + length) / size;
    if (!reserve(staged, bytes.size)) {
        r->undecided = "cannot store a snapshot: out of memory";
        return;
    }
    if (offset == 0) memset(staged->data, 0, bytes.size);
    memcpy(staged->data + from, (const char *)span_data(r, bytes) + from, to - from);
    staged->size = bytes.size;
}

void replicas_restore(struct replicas *r, uint32_t node, uint64_t state) {
    struct replica *p = &r->replicas[node];
    uint32_t record = find_record(r, state);
    if (r->undecided != NULL || r->violation.is_found) return;
    p->is_lost = record == r->record_count;
    if (p->is_lost) return;
    p->record = record;
    check_load(r, node, p->staged.data, p->staged.size, "a snapshot installation");
    for (uint32_t i = 0; i < QUESTIONS; i++) ask_question(r, node, i);
}

static void note_reply(struct replicas *r, uint64_t operation, size_t size) {
    for (uint32_t i = 0; i < r->name_count; i++) {
        struct name *name = &r->names[i];
        if (name->operation != operation) continue;
        name->has_reply = keep(r, r->reply, size, &name->reply);
    }
}

bool replicas_reply(struct replicas *r, uint64_t operation, char text[REPLICA_REPLY_SIZE]) {
    struct text t = text_begin(text, REPLICA_REPLY_SIZE);
    for (uint32_t i = 0; i < r->name_count; i++) {
        if (r->names[i].operation != operation || !r->names[i].has_reply) continue;
        excerpt_add_whole(&t, span_data(r, r->names[i].reply), r->names[i].reply.size);
        return true;
    }
    for (uint32_t i = r->record_count; i-- > 1;) {
        const struct record *record = &r->records[i];
        if (record->entry.operation != operation) continue;
        excerpt_add_whole(&t, span_data(r, record->reply), record->reply.size);
        return true;
    }
    return false;
}

/* A machine must say the same when it is asked twice. */
void replicas_query(struct replicas *r, uint32_t node, uint64_t operation) {
    struct replica *p = &r->replicas[node];
    if (p->is_lost || r->undecided != NULL || r->violation.is_found) return;
    char question[MACHINE_TEXT_MAX];
    const char *text = replicas_text(r, operation, true); /* In memory that others use. */
    memcpy(question, text, strlen(text) + 1);
    uint32_t asked[] = {node, recall(r, p->record), node};
    char *answers[] = {r->reply, r->again, r->again};
    size_t sizes[3];
    for (int i = 0; i < 3; i++) {
        sizes[i] = r->impl->query(machine_of(r, asked[i]), question, answers[i], MACHINE_REPLY_MAX);
        if (!fits(r, "query", sizes[i], MACHINE_REPLY_MAX)) return;
        if (sizes[i] == sizes[0] && memcmp(answers[i], r->reply, sizes[0]) == 0) continue;
        struct excerpt_pair replies = excerpt_difference(r->reply, sizes[0], answers[i], sizes[i]);
        struct excerpt query = excerpt_of(question, strlen(question));
        if (i == 1)
            REPORT(r, MESSAGE_WRONG_QUERY_REPLY, .node = node, .request = query.text,
                   .actual = replies.actual.text, .expected = replies.expected.text);
        else
            REPORT(r, MESSAGE_QUERY_UNSTABLE, .node = node, .request = query.text,
                   .expected = replies.actual.text, .actual = replies.expected.text);
        return;
    }
    note_reply(r, operation, sizes[0]);
    if (!has_state_of_record(r, node))
        report_state(r, node, MESSAGE_QUERY_WRITES, (struct violation_fields){0});
}

/* ---- the states, for a report ---- */

static void describe_replica(struct replicas *r, uint32_t node, uint32_t record,
                             struct replica_state *out) {
    char words[MACHINE_TEXT_MAX];
    struct text text = text_begin(out->text, sizeof out->text);
    size_t size = save_machine(r, node);
    out->is_known = true;
    out->differs = !is_same(r, r->records[record].bytes, r->saved, size);
    out->is_latest = record + 1 == r->record_count;
    out->index = r->records[record].entry.index;
    if (r->impl->describe == NULL) excerpt_add_whole(&text, r->saved, size);
    else excerpt_add_whole(&text, words, describe(r, node, words));
}

void replicas_describe(struct replicas *r, struct replica_states *out) {
    if (!r->violation.is_found || r->record_count == 0) return;
    describe_replica(r, REFERENCE, r->record_count - 1, &out->nodes[REFERENCE]);
    for (uint32_t node = 1; node < REPLICAS_MAX; node++) {
        const struct replica *p = &r->replicas[node];
        if (p->has_memory && !p->is_lost) describe_replica(r, node, p->record, &out->nodes[node]);
    }
}
