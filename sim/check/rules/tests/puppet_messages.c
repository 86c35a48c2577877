/* puppet_messages.c - a packet of a puppet is the decoded message itself. */
#include <criterion/criterion.h>
#include <string.h>

#include "puppet.h"

constexpr int ENTRIES_MAX = 8;

struct packet_bytes {
    struct wire_message message;
    struct wire_entry entries[ENTRIES_MAX];
};

static void read_type(struct words *w, struct wire_message *m) {
    static const struct {
        const char *word;
        enum wire_kind kind;
        bool is_granted;
    } types[] = {{"vote", WIRE_VOTE, false},
                 {"granted", WIRE_VOTE_REPLY, true},
                 {"refused", WIRE_VOTE_REPLY, false},
                 {"pre-vote", WIRE_PRE_VOTE, false},
                 {"pre-granted", WIRE_PRE_VOTE_REPLY, true},
                 {"pre-refused", WIRE_PRE_VOTE_REPLY, false},
                 {"append", WIRE_APPEND, false},
                 {"heartbeat", WIRE_HEARTBEAT, false},
                 {"snapshot", WIRE_SNAPSHOT, false},
                 {"accepted", WIRE_ACCEPTED, false},
                 {"rejected", WIRE_REJECTED, false}};
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (!words_take(w, types[i].word)) continue;
        *m = (struct wire_message){
            .kind = types[i].kind, .is_granted = types[i].is_granted, .hint = WIRE_NO_HINT};
        return;
    }
    words_reject(w);
}

void puppet_tell(struct host *host, node_id target, struct words *w) {
    struct packet_bytes packet = {0};
    struct wire_message *m = &packet.message;
    read_type(w, m);
    m->term = words_number(w, "");
    if (words_take(w, "last") || words_take(w, "after")) m->index = words_entry(w, &m->index_term);
    if (words_take(w, "index")) m->index = words_number(w, "");
    if (words_take(w, "hint")) m->hint = words_number(w, "");
    if (words_take(w, "entries"))
        for (uint64_t term; words_take_number(w, "", &term); m->entry_count++) {
            cr_assert_lt(m->entry_count, ENTRIES_MAX);
            packet.entries[m->entry_count] = (struct wire_entry){term, words_take(w, "'")};
        }
    if (words_take(w, "commit")) m->commit = words_number(w, "");
    if (m->kind == WIRE_SNAPSHOT) m->commit = m->index;
    m->is_resent = words_take(w, "resent");
    host->send(host, target, &packet, sizeof packet, nullptr, nullptr);
}

static void begin_run(void *state) { (void)state; }

static void decode(void *state, struct wire_log *log, struct wire_message route, const void *bytes,
                   size_t size) {
    (void)state;
    struct packet_bytes packet;
    cr_assert_eq(size, sizeof packet);
    memcpy(&packet, bytes, size);
    struct wire_message *m = &packet.message;
    m->source = route.source;
    m->target = route.target;
    m->step = route.step;
    if (m->entry_count > 0)
        memcpy(wire_log_add_entries(log, m), packet.entries,
               m->entry_count * sizeof packet.entries[0]);
    wire_log_add(log, *m);
}

const struct wire_decoder *puppet_decoder(bool has_all_voters) {
    static struct wire_decoder decoder;
    decoder = (struct wire_decoder){
        .has_all_voters = has_all_voters, .begin_run = begin_run, .decode = decode};
    return &decoder;
}
