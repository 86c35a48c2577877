/* packet.h - what the servers send each other: a message of the core in little-endian form, and the
 * data that its handles stand for. */
#ifndef PACKET_H
#define PACKET_H

#include <assert.h>
#include <string.h>

#include "raft.h"
#include "request.h"

/* Change this when packets or commands change their meaning. Servers with different formats ignore
 * each other, because they could apply the same log differently. */
#define PACKET_FORMAT "kvraft2"

/* A message has some single bytes and one 16-bit number. From `term` on it has only 64-bit ones. */
enum {
    MESSAGE_BYTES = offsetof(struct raft_message, sessions_max),
    MESSAGE_WORDS = (sizeof(struct raft_message) - offsetof(struct raft_message, term)) / 8,
    CHUNK_MAX = 8192
};
static_assert(offsetof(struct raft_message, term) == MESSAGE_BYTES + 2, "all fields are encoded");

struct packet {
    char format[sizeof PACKET_FORMAT];
    uint8_t bytes[MESSAGE_BYTES];
    struct le32 sessions_max;
    struct le64 words[MESSAGE_WORDS];
    union {
        struct request requests[RAFT_BATCH_MAX]; /* Append: those of the entries. */
        uint8_t chunk[CHUNK_MAX];
    };
};

static inline void packet_encode(struct packet *p, const struct raft_message *m) {
    uint64_t words[MESSAGE_WORDS];
    memcpy(words, (const char *)m + offsetof(struct raft_message, term), sizeof words);
    memcpy(p->format, PACKET_FORMAT, sizeof p->format);
    memcpy(p->bytes, m, MESSAGE_BYTES);
    p->sessions_max = to_le32(m->sessions_max);
    for (int i = 0; i < MESSAGE_WORDS; i++) p->words[i] = to_le64(words[i]);
}

/* Returns false if the packet has another format. */
static inline bool packet_decode(const struct packet *p, struct raft_message *m) {
    uint64_t words[MESSAGE_WORDS];
    for (int i = 0; i < MESSAGE_WORDS; i++) words[i] = from_le64(p->words[i]);
    memcpy(m, p->bytes, MESSAGE_BYTES);
    m->sessions_max = (uint16_t)from_le32(p->sessions_max);
    memcpy((char *)m + offsetof(struct raft_message, term), words, sizeof words);
    return memcmp(p->format, PACKET_FORMAT, sizeof p->format) == 0;
}

#endif
