/* operations.c - each bucket is a list from its newest operation to its oldest. */
#include "operations.h"

#include <stddef.h>

/* The high bits of an id name a client, and the low ones count its operations. */
static uint32_t bucket_of(uint64_t id) {
    constexpr int CLIENT_STRIDE = 401;
    return (uint32_t)((id + (id >> 48) * CLIENT_STRIDE) % OPERATION_BUCKETS);
}

static const struct client_operation *item(const struct operations *table, uint64_t number) {
    if (number == 0 || table->count - number >= OPERATIONS_MAX) return nullptr;
    return &table->items[number % OPERATIONS_MAX];
}

/* The buckets are not cleared between runs. One that is outdated names no operation of its own. */
static uint64_t newest_in(const struct operations *table, uint32_t bucket) {
    const struct client_operation *op = item(table, table->newest[bucket]);
    return op != nullptr && bucket_of(op->id) == bucket ? table->newest[bucket] : 0;
}

const struct client_operation *operations_find(const struct operations *table,
                                               enum operation_kind kind, uint64_t id) {
    const struct client_operation *op = item(table, newest_in(table, bucket_of(id)));
    while (op != nullptr && (op->id != id || op->kind != kind)) op = item(table, op->older);
    return op;
}

struct client_operation *operations_edit(struct operations *table, enum operation_kind kind,
                                         uint64_t id) {
    const struct client_operation *op = operations_find(table, kind, id);
    return op != nullptr ? &table->items[op - table->items] : nullptr;
}

struct client_operation *operations_add(struct operations *table, enum operation_kind kind,
                                        uint64_t id) {
    const uint64_t older = newest_in(table, bucket_of(id));
    table->newest[bucket_of(id)] = ++table->count;
    struct client_operation *op = &table->items[table->count % OPERATIONS_MAX];
    *op = (struct client_operation){.id = id, .kind = kind, .older = older};
    return op;
}

const struct client_operation *operations_oldest(const struct operations *table) {
    return table->count < OPERATIONS_MAX ? nullptr : item(table, table->count - OPERATIONS_MAX + 1);
}
