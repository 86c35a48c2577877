/* payload.c - writes and verifies the bytes of commands and snapshots. */
#include "payload.h"

#include <endian.h>
#include <stdio.h>
#include <string.h>

constexpr int WORD = sizeof(uint64_t);
constexpr int HEADER_WORDS = 3;
constexpr int HEADER_SIZE = HEADER_WORDS * WORD;

static uint64_t mix(uint64_t word) {
    word *= 0x9e3779b97f4a7c15u;
    return word ^ word >> 32;
}

/* ---- a header and its pattern ---- */

/* The pattern is this word times the position, so that it has all byte values, and a chunk in the
 * wrong place shows. */
static uint64_t pattern_of(const uint64_t header[HEADER_WORDS]) {
    return mix(mix(mix(header[0]) + header[1]) + header[2]) | 1;
}

static void put(const uint64_t header[HEADER_WORDS], unsigned char *bytes, size_t size) {
    uint64_t pattern = pattern_of(header);
    size_t count = size / WORD;
    for (size_t i = 0; i < count; i++) {
        uint64_t word = htole64(i < HEADER_WORDS ? header[i] : pattern * i);
        memcpy(bytes + i * WORD, &word, WORD);
    }
    uint64_t last = htole64(pattern * count);
    memcpy(bytes + count * WORD, &last, size % WORD);
}

static uint64_t word_at(const unsigned char *bytes, size_t i) {
    uint64_t word;
    memcpy(&word, bytes + i * WORD, WORD);
    return le64toh(word);
}

static bool get(const unsigned char *bytes, size_t size, uint64_t header[HEADER_WORDS]) {
    if (bytes == nullptr || size < HEADER_SIZE) return false;
    for (size_t i = 0; i < HEADER_WORDS; i++) header[i] = word_at(bytes, i);
    uint64_t pattern = pattern_of(header), difference = 0;
    size_t count = size / WORD;
    for (size_t i = HEADER_WORDS; i < count; i++) difference |= word_at(bytes, i) ^ pattern * i;
    uint64_t last = htole64(pattern * count);
    return difference == 0 && memcmp(bytes + count * WORD, &last, size % WORD) == 0;
}

/* ---- commands ---- */

/* Large commands are slow, so only some commands of some runs are large. */
size_t payload_command_size(const struct payload_sizes *sizes, uint64_t operation) {
    constexpr int SMALL_MAX = 64;
    constexpr int RUNS_PER_LARGE = 4;
    constexpr int COMMANDS_PER_LARGE = 16;
    if (sizes->command != 0) return sizes->command;
    uint64_t random = mix(mix(operation) + sizes->seed);
    bool is_large = sizes->seed % RUNS_PER_LARGE == 1 && (random >> 32) % COMMANDS_PER_LARGE == 0;
    uint32_t max = is_large || sizes->command_max < SMALL_MAX ? sizes->command_max : SMALL_MAX;
    return COMMAND_SIZE_MIN + (uint32_t)random % (max - COMMAND_SIZE_MIN + 1);
}

void payload_put_command(const struct node_entry *command, void *bytes, size_t size) {
    uint64_t id = request_id(REQUEST_COMMAND, command->command);
    put((const uint64_t[]){id, command->session, command->serial}, bytes, size);
}

bool payload_get_command(const struct payload_sizes *sizes, const void *bytes, size_t size,
                         struct node_entry *out) {
    uint64_t header[HEADER_WORDS];
    if (!get(bytes, size, header) || header[0] == 0) return false;
    if (!request_is_valid(header[0]) || request_type(header[0]) != REQUEST_COMMAND) return false;
    *out = (struct node_entry){.type = NODE_COMMAND};
    out->command = request_operation(header[0]);
    out->session = header[1];
    out->serial = header[2];
    return size == payload_command_size(sizes, out->command);
}

/* ---- snapshots ---- */

static const uint64_t SNAPSHOT_MAGIC = 0x746f687370616e73; /* "snapshot" */

void payload_put_snapshot(const struct payload_sizes *sizes, uint64_t state, void *bytes) {
    put((const uint64_t[]){SNAPSHOT_MAGIC, state, mix(state)}, bytes, sizes->snapshot);
}

bool payload_get_snapshot(const struct payload_sizes *sizes, const void *bytes, size_t size,
                          uint64_t *state) {
    uint64_t header[HEADER_WORDS];
    if (size != sizes->snapshot || !get(bytes, size, header)) return false;
    *state = header[1];
    return header[0] == SNAPSHOT_MAGIC && header[2] == mix(*state);
}

/* ---- packets ---- */

bool envelope_promise(const void *bytes, size_t size, struct promise *out) {
    const struct envelope *e = bytes;
    (void)size;
    if (e->promise_size != 0) memcpy(out, e + 1, sizeof *out);
    return e->promise_size != 0;
}

struct text envelope_relabel(struct envelope *e) {
    return text_begin((char *)(e + 1) + e->promise_size, e->label_size);
}

void envelope_describe(const void *bytes, size_t size, char *text, size_t text_size) {
    const struct envelope *e = bytes;
    (void)size;
    if (e->label_size == 0) snprintf(text, text_size, "packet of %u bytes", e->size);
    else snprintf(text, text_size, "%s", (const char *)(e + 1) + e->promise_size);
}
