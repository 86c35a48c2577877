/* packet_info.h - the label and the promise of a message of the core, for send() of host.h. */
#ifndef PACKET_INFO_H
#define PACKET_INFO_H

#include <raftsim/host.h>

#include <inttypes.h>
#include <stdio.h>

#include "raft.h"

enum { PACKET_LABEL_SIZE = 160 };

static inline void packet_label(const struct raft_message *m, char label[PACKET_LABEL_SIZE]) {
    static const struct {
        const char *name;
        bool is_reply;
    } types[] = {
        [RAFT_PREVOTE] = {"pre-vote", false},
        [RAFT_PREVOTE_REPLY] = {"pre-vote-reply", true},
        [RAFT_VOTE] = {"vote", false},
        [RAFT_VOTE_REPLY] = {"vote-reply", true},
        [RAFT_APPEND] = {"append", false},
        [RAFT_APPEND_REPLY] = {"append-reply", true},
        [RAFT_CHUNK] = {"snapshot", false},
        [RAFT_CHUNK_REPLY] = {"snapshot-reply", true},
        [RAFT_TIMEOUT_NOW] = {"timeout-now", false},
        [RAFT_READ_REQUEST] = {"read-index", false},
        [RAFT_READ_REPLY] = {"read-index-reply", true},
    };
    char detail[64] = "";
    if (types[m->type].is_reply)
        snprintf(detail, sizeof detail, " %s", m->accepted ? "accepted" : "refused");
    if (m->type == RAFT_APPEND)
        snprintf(detail, sizeof detail, " %u entries commit %" PRIu64, m->entry_count, m->commit);
    if (m->type == RAFT_CHUNK)
        snprintf(detail, sizeof detail, " from byte %" PRIu64, m->chunk.offset);
    snprintf(label, PACKET_LABEL_SIZE, "%s%s at %" PRIu64 "/%" PRIu64 " term %" PRIu64,
             types[m->type].name, detail, m->index_term, m->index, m->term);
}

/* Returns false if the receiver relies on nothing in the message. */
static inline bool packet_promise(const struct raft_message *m, struct host_promise *out) {
    *out = (struct host_promise){.term = m->term};
    switch (m->type) {
    case RAFT_VOTE:
    case RAFT_VOTE_REPLY:
        out->type = HOST_PROMISE_VOTE;
        out->candidate = m->type == RAFT_VOTE ? m->source : m->target;
        return m->type == RAFT_VOTE || m->accepted;
    case RAFT_APPEND_REPLY:
    case RAFT_CHUNK_REPLY:
        out->type = HOST_PROMISE_APPEND;
        out->index = m->index;
        out->index_term = m->index_term;
        return m->accepted;
    case RAFT_PREVOTE_REPLY:
        out->type = HOST_PROMISE_PRE_VOTE;
        out->candidate = m->target;
        out->term = m->tag;
        return m->accepted;
    default: return false;
    }
}

#endif
