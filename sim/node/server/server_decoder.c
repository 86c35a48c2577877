/* server_decoder.c - gives each byte of a connection to the decoder once, and in order. */
#include "server_decoder.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdio.h>

#include "base/common/wire/key_map.h"
#include "base/common/wire/segment.h"
#include "base/os/confinement/confine.h"
#include "base/os/path.h"
#include "decoder_process.h"
#include "node/host/real_inputs.h"

/* One direction of a connection. */
struct direction {
    uint64_t decoded; /* The number of its bytes that the decoder has got. */
    uint32_t newest;  /* Its last struct completion; 0: it has none. */
};

struct connection {
    uint32_t number, port;
    bool has_tls;
    struct direction from_dialer, from_listener;
};

/* The last bytes of these messages lie between the two positions. */
struct completion {
    uint64_t start, end;
    struct wire_range messages;
    uint32_t previous; /* The previous completion of the same direction; 0: there is none. */
};

constexpr int SAMPLE_SIZE = 100;

struct server_decoder {
    struct wire_decoder decoder;
    struct decoder_process process;
    struct key_map connections; /* By the dialer's token. */
    struct sparse_array completions;
    uint32_t tls_port; /* That of the run's last connection with TLS; 0: it has had none. */
    char sample[4 * SAMPLE_SIZE + 80]; /* The last bytes of the run that gave no message. */
};

static void begin_run(void *state) {
    struct server_decoder *s = state;
    key_map_clear(&s->connections);
    s->completions.count = 0;
    s->sample[0] = 0;
    s->tls_port = 0;
    decoder_process_ask(&s->process, (struct decoder_request){.command = DECODER_RESET}, "",
                        nullptr, (struct wire_message){0});
}

static void keep_sample(struct server_decoder *s, const struct decoder_request *r,
                        const unsigned char *bytes) {
    struct text t = text_begin(s->sample, sizeof s->sample);
    text_add(&t, "n%u has sent these bytes to n%u, with port %u: ", r->source, r->target, r->port);
    for (uint32_t i = 0; i < r->size && i < SAMPLE_SIZE; i++)
        text_add(&t, isascii(bytes[i]) && isprint(bytes[i]) ? "%c" : "\\x%02x", bytes[i]);
}

static struct wire_range ask(struct server_decoder *s, struct decoder_request request,
                             const void *bytes, struct wire_log *log, struct wire_message route) {
    const wire_id last = log->last;
    request.source = route.source;
    request.target = route.target;
    decoder_process_ask(&s->process, request, bytes, log, route);
    if (log->last == last && log->totals[WIRE_APPEND] == 0) keep_sample(s, &request, bytes);
    return (struct wire_range){last + 1, log->last - last};
}

static struct completion *completion_at(struct server_decoder *s, uint32_t number) {
    return sparse_array_at(&s->completions, number, sizeof(struct completion));
}

/* The first packet with these bytes may have been lost, so this one may bring their messages. */
static void add_resent(struct server_decoder *s, const struct direction *d, uint64_t start,
                       uint64_t end, struct wire_log *log, uint64_t step) {
    const wire_id first = log->last + 1;
    for (uint32_t at = d->newest; at != 0 && completion_at(s, at)->end > start;) {
        const struct completion *c = completion_at(s, at);
        for (uint32_t i = c->start < end ? c->messages.count : 0; i > 0; i--) {
            struct wire_message copy = *wire_at(log, c->messages.first + i - 1);
            copy.is_resent = true;
            copy.step = step;
            wire_log_add(log, copy);
        }
        at = c->previous;
    }
    wire_log_reverse(log, first);
}

/* A client begins TLS with a handshake record of version 3 that holds a ClientHello (RFC 8446, 5.1). One byte that selects
 * the protocol on a shared port may precede it. */
static bool begins_tls(const char *bytes, size_t size, uint64_t position) {
    constexpr int HANDSHAKE = 22;
    constexpr int VERSION = 3;
    constexpr int HEADER_SIZE = 5;
    constexpr int CLIENT_HELLO = 1;
    for (size_t at = 0; position + at <= 1 && at + HEADER_SIZE < size; at++)
        if (bytes[at] == HANDSHAKE && bytes[at + 1] == VERSION &&
            bytes[at + HEADER_SIZE] == CLIENT_HELLO)
            return true;
    return false;
}

/* Bytes after a gap are left for their retransmission, as their receiver does. */
static void decode_data(struct server_decoder *s, const struct segment *g, const char *bytes,
                        size_t size, struct wire_log *log, struct wire_message route) {
    const struct map_key own = {{g->source_token, route.source}};
    const struct map_key other = {{g->target_token, route.target}};
    struct connection *c = key_map_find(&s->connections, own, sizeof *c);
    const bool is_dialer = c != nullptr;
    if (!is_dialer) c = key_map_find(&s->connections, other, sizeof *c);
    if (c == nullptr) return;
    struct direction *d = is_dialer ? &c->from_dialer : &c->from_listener;
    const uint64_t start = d->decoded, end = g->position + size;
    if (g->position > start) return;
    add_resent(s, d, g->position, end, log, route.step);
    if (end <= start) return;
    const struct decoder_request request = {.command =
                                                is_dialer ? DECODER_DIALER : DECODER_LISTENER,
                                            .connection = c->number,
                                            .port = c->port,
                                            .size = (uint32_t)(end - start)};
    c->has_tls |= is_dialer && begins_tls(bytes, size, g->position);
    if (c->has_tls) s->tls_port = s->process.tls_port = c->port;
    const struct wire_range added = ask(s, request, bytes + (start - g->position), log, route);
    s->process.tls_port = 0;
    d->decoded = end;
    if (added.count == 0) return;
    const uint32_t number = s->completions.count + (s->completions.count == 0);
    *completion_at(s, number) = (struct completion){start, end, added, d->newest};
    d->newest = number;
}

/* The process 0 of a node is its server. What a client sends or gets is no part of Raft. */
static void decode(void *state, struct wire_log *log, struct wire_message route, const void *packet,
                   size_t size) {
    struct server_decoder *s = state;
    struct segment g;
    assert(size >= sizeof g);
    memcpy(&g, packet, sizeof g);
    const char *bytes = (const char *)packet + sizeof g;
    size -= sizeof g;
    if (g.source.process != 0 || g.target.process != 0) return;
    if (g.kind == SEGMENT_OPEN) {
        const struct map_key key = {{g.source_token, route.source}};
        struct connection *c = key_map_at(&s->connections, key, sizeof *c);
        if (c->number == 0) c->number = s->connections.keys.count;
        c->port = g.target.port;
    } else if (g.kind == SEGMENT_DATA && size > 0) {
        decode_data(s, &g, bytes, size, log, route);
    } else if (g.kind == SEGMENT_DATAGRAM && size > 0) {
        const struct decoder_request request = {
            .command = DECODER_DATAGRAM, .port = g.target.port, .size = (uint32_t)size};
        ask(s, request, bytes, log, route);
    }
}

static void reject(void *state, const char *reason) {
    struct server_decoder *s = state;
    s->process.tls_port = s->tls_port;
    decoder_process_fail(&s->process, reason, s->sample);
}

/* ---- the key `messages` ---- */

static bool find_file(const struct server_description *d, const struct description_entry *e,
                      struct text *path, struct text *problem) {
    static const char *const built_in[][2] = {{"etcd", "etcd_decoder.py"},
                                              {"hashicorp-raft", "hashicorp_decoder.py"}};
    static const char project[] = "/project/";
    const char *name = e->value;
    for (size_t i = 0; i < sizeof built_in / sizeof built_in[0]; i++) {
        if (strcmp(name, built_in[i][0]) != 0) continue;
        const char *directory = installed_directory("sdk/server/decoders");
        text_add(path, "%s/%s", directory != nullptr ? directory : "", built_in[i][1]);
        return true;
    }
    if (strncmp(name, project, strlen(project)) == 0) name += strlen(project);
    if (name[0] != '/') text_add(path, "%s/", d->directory);
    text_add(path, "%s", name);
    return (path_has_suffix(name, ".py") && !path->is_cut) ||
           description_fail(problem, e->line, "expected etcd, hashicorp-raft or a file NAME.py");
}

bool server_decoder_open(struct server_description *d, struct text *problem) {
    const struct description_entry *e = description_find(d, "messages", 0);
    if (e == nullptr) return true;
    struct decoder_process process = {.line = e->line};
    struct text path = text_begin(process.path, sizeof process.path);
    if (!find_file(d, e, &path, problem)) return false;
    if (!real_input_hash(process.path, &d->hash))
        return description_fail(problem, e->line, "cannot read %.100s: %s", e->value,
                                strerror(errno));
    confine_prepare();
    struct server_decoder *s = shortage_realloc(nullptr, sizeof *s, "read a description");
    *s = (struct server_decoder){
        .decoder = {.has_all_voters = description_find(d, "voters", 0) == nullptr,
                    .state = s,
                    .begin_run = begin_run,
                    .decode = decode,
                    .reject = reject},
        .process = process};
    d->decoder = &s->decoder;
    return true;
}
