/* history.c - stores records, names and their bytes. */
#include "history.h"

#include <stdlib.h>

constexpr int BYTES_MAX = 1 << 28; /* Of one run. */

bool buffer_reserve(struct buffer *b, size_t size) {
    if (size <= b->capacity && b->data != nullptr) return true;
    size_t capacity = b->capacity == 0 ? 4096 : b->capacity;
    while (capacity < size) capacity *= 2;
    unsigned char *data = realloc(b->data, capacity);
    if (data == nullptr) return false;
    b->data = data;
    b->capacity = capacity;
    return true;
}

void history_free(struct history *h) {
    free(h->bytes.data);
    free(h->record_memory.data);
    free(h->name_memory.data);
    free(h->timestamp_memory.data);
}

void history_clear(struct history *h) {
    h->bytes.size = h->record_count = h->name_count = h->timestamp_count = 0;
    h->failure = nullptr;
}

static bool fail(struct history *h, const char *reason) {
    h->failure = reason;
    return false;
}

bool history_keep(struct history *h, const void *data, size_t size, struct span *out) {
    constexpr int ALIGNMENT = 16;
    size_t at = (h->bytes.size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT, end = at + size + 1;
    if (end > BYTES_MAX || !buffer_reserve(&h->bytes, end))
        return fail(h, "the saved states of the state machine exceed the memory limit");
    *out = (struct span){at, size};
    memcpy(h->bytes.data + at, data, size);
    h->bytes.data[at + size] = 0;
    h->bytes.size = end;
    return true;
}

bool history_add(struct history *h, const struct record *record) {
    if (!buffer_reserve(&h->record_memory, (h->record_count + 1) * sizeof *record))
        return fail(h, "cannot record the state machine: out of memory");
    h->records = (void *)h->record_memory.data;
    h->records[h->record_count++] = *record;
    return true;
}

bool history_name(struct history *h, uint64_t operation, const struct request *request) {
    struct name name = {.operation = operation};
    if (!history_keep(h, request->bytes, request->size, &name.request)) return false;
    if (!buffer_reserve(&h->name_memory, (h->name_count + 1) * sizeof name))
        return fail(h, "cannot store the text of a command: out of memory");
    h->names = (void *)h->name_memory.data;
    h->names[h->name_count++] = name;
    return true;
}

bool history_stamp(struct history *h, const struct timestamp *timestamp) {
    if (!buffer_reserve(&h->timestamp_memory, (h->timestamp_count + 1) * sizeof *timestamp))
        return fail(h, "cannot store the timestamp of a command: out of memory");
    h->timestamps = (void *)h->timestamp_memory.data;
    h->timestamps[h->timestamp_count++] = *timestamp;
    return true;
}

uint32_t history_find(const struct history *h, uint64_t state) {
    for (uint32_t i = h->record_count; i-- > 0;)
        if (h->records[i].state == state) return i;
    return h->record_count;
}

struct name *history_find_name(const struct history *h, uint64_t operation) {
    for (uint32_t i = 0; i < h->name_count; i++)
        if (h->names[i].operation == operation) return &h->names[i];
    return nullptr;
}

const struct timestamp *history_find_timestamp(const struct history *h,
                                               const struct replica_entry *entry) {
    for (uint32_t i = h->timestamp_count; i-- > 0;) {
        const struct timestamp *t = &h->timestamps[i];
        if (t->index != entry->index || t->operation != entry->operation) continue;
        if (entry->term == 0 || t->term == entry->term) return t;
    }
    return nullptr;
}

bool history_recall(const void *history, uint32_t age, struct machine_exchange *out) {
    const struct history *h = history;
    if (h->record_count == 0 || age >= h->record_count - 1) return false;
    const struct record *record = &h->records[h->record_count - 1 - age];
    *out = (struct machine_exchange){.command = history_data(h, record->command),
                                     .reply = history_data(h, record->reply),
                                     .command_size = record->command.size,
                                     .reply_size = record->reply.size};
    return true;
}
