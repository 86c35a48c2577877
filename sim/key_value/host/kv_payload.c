/* kv_payload.c - writes and verifies keys and values. */
#include "kv_payload.h"

#include <stdio.h>

#include "base/common/hash.h"
#include "base/common/text.h"

constexpr int NAME_SIZE = 12;

/* Most values are only a name, which keeps logs readable. One in four is longer. */
static size_t padded_size(const struct payload_sizes *sizes, uint32_t value, size_t name_size) {
    const uint64_t hash = hash_apply(sizes->seed, 0, value);
    size_t size = sizes->command;
    if (size == 0 && hash % 4 == 0)
        size = hash % 16 == 0 ? sizes->value_max : (hash >> 8) % sizes->value_max;
    if (size > sizes->value_max) size = sizes->value_max;
    return size > name_size ? size : name_size;
}

static char letter_at(uint32_t value, size_t position) {
    return (char)('a' + (uint32_t)(value + position) * UINT64_C(2654435761) / 65536 % 26);
}

static const char *put_value(const struct payload_sizes *sizes, uint32_t value, char *out) {
    if (value == KV_ABSENT) return "";
    size_t at = (size_t)snprintf(out, NAME_SIZE, "v%u", value);
    for (const size_t size = padded_size(sizes, value, at); at < size; at++)
        out[at] = letter_at(value, at);
    out[at] = 0;
    return out;
}

struct host_kv_request kv_payload_request(const struct payload_sizes *sizes,
                                          const struct kv_history *h, kv_id id,
                                          struct arena *memory) {
    const struct kv_operation *o = kv_at(h, id);
    const size_t room = (size_t)sizes->value_max + NAME_SIZE;
    memory->size = 0;
    char *bytes = arena_add(memory, NAME_SIZE + 2 * room);
    if (bytes == nullptr) shortage_exit("store a value");
    if (o->member != 0) {
        snprintf(bytes, NAME_SIZE, "%u", o->member);
        return (struct host_kv_request){
            .id = id, .type = HOST_KV_CALL, .key = o->name, .value = bytes, .expected = ""};
    }
    snprintf(bytes, NAME_SIZE, "k%.0u", o->key);
    return (struct host_kv_request){.id = o->type == KV_CANCEL ? kv_names(h, o->watch).watch : id,
                                    .type = (enum host_kv_type)(1 << o->type),
                                    .key = o->type == KV_CALL ? o->name : bytes,
                                    .value = put_value(sizes, o->value, bytes + NAME_SIZE),
                                    .expected =
                                        put_value(sizes, o->expected, bytes + NAME_SIZE + room),
                                    .revision = o->revision};
}

/* Returns the length of the name at the start of the bytes, or 0 if there is none. */
static size_t read_name(char letter, const char *bytes, size_t size, uint32_t *number) {
    if (size < 2 || bytes[0] != letter || bytes[1] < '1' || bytes[1] > '9') return 0;
    size_t at = 1;
    for (; at < size && bytes[at] >= '0' && bytes[at] <= '9'; at++) {
        *number = *number * 10 + (uint32_t)(bytes[at] - '0');
        if (*number > KV_NUMBER_MAX) return 0;
    }
    return at;
}

static uint32_t describe_garbage(const char *bytes, size_t size, char note[KV_NOTE_SIZE]) {
    constexpr int SHOWN_MAX = 24;
    struct text t = text_begin(note, KV_NOTE_SIZE);
    text_add(&t, "\"");
    size_t at = 0;
    for (; at < size && t.length <= SHOWN_MAX; at++) {
        if (bytes[at] >= ' ' && bytes[at] <= '~') text_add(&t, "%c", bytes[at]);
        else text_add(&t, "\\x%02x", (unsigned char)bytes[at]);
    }
    text_add(&t, "%s\" of length %zu", at < size ? "..." : "", size);
    return KV_GARBAGE;
}

uint32_t kv_payload_key(const char *key, char note[KV_NOTE_SIZE]) {
    if (key == nullptr) return KV_ABSENT;
    uint32_t number = 0;
    const size_t size = strlen(key);
    return size > 0 && read_name('k', key, size, &number) == size
               ? number
               : describe_garbage(key, size, note);
}

uint32_t kv_payload_value(const struct payload_sizes *sizes, const char *bytes, size_t size,
                          char note[KV_NOTE_SIZE]) {
    if (bytes == nullptr) return KV_ABSENT;
    uint32_t number = 0;
    size_t at = read_name('v', bytes, size, &number);
    if (at == 0 || size != padded_size(sizes, number, at))
        return describe_garbage(bytes, size, note);
    while (at < size && bytes[at] == letter_at(number, at)) at++;
    return at == size ? number : describe_garbage(bytes, size, note);
}
