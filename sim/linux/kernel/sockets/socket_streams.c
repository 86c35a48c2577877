/* socket_streams.c - TCP over packets that may be lost, repeated or reordered.
 *
 * A receiver drops the bytes that follow a gap, and the sender then sends all of them again. Each packet
 * is a step of the simulation, so an acknowledgement waits long for data that it can travel with.
 * Nothing is lost within a node, so such a connection needs neither acknowledgements nor timers. */
#include "socket_state.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "linux/kernel/random_bytes.h"
#include "linux/kernel/threads/scheduler.h"

constexpr int SEGMENT_BYTES_MAX = 64 << 10;
constexpr int MILLION = 1000 * 1000;
/* Linux gives up after about these times without an answer. */
constexpr int DIAL_PATIENCE_S = 127;
constexpr int ORPHAN_PATIENCE_S = 60;
constexpr int PATIENCE_S = 924;

static uint64_t now_us(void) { return kernel_host->now_us; }
static bool is_local(const struct socket *s) {
    return address_node(s->peer.address) == network_place.node;
}
bool stream_is_active(const struct socket *s) {
    return s->type == SOCK_STREAM && (s->phase == SOCKET_DIALING || s->phase == SOCKET_OPEN);
}
static bool is_orphan(const struct socket *s) {
    return s->description == nullptr && s->listener == nullptr;
}
static bool is_acknowledged(const struct socket *s) {
    return is_local(s) || s->stream.acknowledged == s->stream.written + s->is_output_shut;
}
static bool has_linux_timers(void) { return network_place.settings.has_linux_timers; }

/* As on Linux, the buffers grow while the peer reads, so a small one hardly slows a large transfer. */
size_t stream_capacity(const struct socket *s, uint64_t consumed) {
    constexpr int GROWTH = 8;
    const uint32_t first = network_place.settings.socket_buffer;
    return first == 0 || is_local(s) ? STREAM_CAPACITY
                                     : MIN(first + consumed / GROWTH, STREAM_CAPACITY);
}
static size_t room_of(const struct socket *s) {
    const size_t capacity = stream_capacity(s, s->stream.peer_consumed);
    assert(s->stream.written - s->stream.peer_consumed <= capacity);
    return capacity - (s->stream.written - s->stream.peer_consumed);
}
bool stream_has_room(const struct socket *s) {
    return 4 * room_of(s) >= stream_capacity(s, s->stream.peer_consumed);
}

/* With a stream for each peer, a client's connection changes neither the program's numbers nor the tokens of others. */
static uint64_t draw_token(const struct socket *s) {
    static uint32_t counts[HOST_NODE_MAX + 1];
    const uint64_t peer = address_node(s->peer.address);
    uint64_t number;
    assert(peer <= HOST_NODE_MAX);
    if (network_place.settings.has_linux_dials) number = random_for(peer << 32 | ++counts[peer]);
    else random_bytes(&number, sizeof number);
    return number | 1;
}

/* ---- sending ---- */

static void transmit(struct socket *s, enum segment_kind kind, uint64_t position, const char *bytes,
                     size_t size) {
    struct stream *t = &s->stream;
    t->acknowledge_us = 0;
    t->reported_consumed = t->consumed;
    if (now_us() < t->silent_until_us) return;
    network_send((struct segment){.kind = (uint8_t)kind,
                                  .source = s->local,
                                  .target = s->peer,
                                  .source_token = t->token,
                                  .target_token = t->peer_token,
                                  .position = position,
                                  .received = t->received,
                                  .consumed = t->consumed},
                 bytes, size);
}

static void transmit_control(struct socket *s, enum segment_kind kind) {
    transmit(s, kind, s->stream.written, nullptr, 0);
}

static void transmit_data(struct socket *s, uint64_t position, const char *bytes, size_t size) {
    for (size_t at = 0; at < size; at += SEGMENT_BYTES_MAX)
        transmit(s, SEGMENT_DATA, position + at, bytes + at, MIN(size - at, SEGMENT_BYTES_MAX));
}

static void await_answer(struct socket *s) {
    if (is_local(s) || s->stream.resend_us != 0) return;
    s->stream.unanswered_since_us = now_us();
    s->stream.resend_us = now_us() + network_place.election_us / 2;
    network_review_timers();
}

static void resend(struct socket *s) {
    const struct stream *t = &s->stream;
    if (s->phase == SOCKET_DIALING) {
        transmit_control(s, SEGMENT_OPEN);
    } else if (t->is_half_open) {
        transmit_control(s, SEGMENT_ACCEPT);
    } else if (is_acknowledged(s)) {
        transmit_control(s, SEGMENT_DATA);
    } else {
        transmit_data(s, t->acknowledged, queue_front(&t->output), t->output.size);
        if (s->is_output_shut) transmit_control(s, SEGMENT_CLOSE);
    }
}

void stream_dial(struct socket *s) {
    s->phase = SOCKET_DIALING;
    s->stream = (struct stream){.token = draw_token(s)};
    transmit_control(s, SEGMENT_OPEN);
    await_answer(s);
}

/* Returns the size of a first part that travels alone, or 0. */
static size_t choose_split(const struct socket *s, size_t size) {
    constexpr int SPLIT_EVERY = 8;
    if (is_local(s) || !kernel_host->splits_writes(kernel_host)) return 0;
    uint64_t state = s->stream.token + s->stream.written;
    return random_step(&state) % SPLIT_EVERY == 0 ? random_step(&state) % size : 0;
}

static void count_towards_silence(struct socket *s) {
    struct stream *t = &s->stream;
    if (t->planned_silence.nth == 0 || now_us() > t->planned_silence.expiry_us) return;
    if (t->planned_silence.nth == 1) t->silent_until_us = t->planned_silence.until_us;
    t->planned_silence.nth = 0;
    for (struct socket *other = sockets; other != nullptr; other = other->next)
        if (other->peer.address == s->peer.address && other->stream.planned_silence.nth > 0)
            other->stream.planned_silence.nth--;
}

long stream_write(struct socket *s, const char *bytes, size_t size) {
    if (s->error != 0) return -socket_take_error(s);
    if (s->phase == SOCKET_DIALING) return -EAGAIN;
    if (s->phase != SOCKET_OPEN || s->is_output_shut) return -EPIPE;
    if (size == 0) return 0;
    size = MIN(size, room_of(s));
    if (size == 0) return -EAGAIN;
    count_towards_silence(s);
    const size_t first = choose_split(s, size);
    transmit_data(s, s->stream.written, bytes, first);
    transmit_data(s, s->stream.written + first, bytes + first, size - first);
    s->stream.written += size;
    if (!is_local(s)) queue_add(&s->stream.output, bytes, size);
    await_answer(s);
    return (long)size;
}

/* ---- the end of a connection ---- */

static void end(struct socket *s, int error) {
    if (s->phase == SOCKET_DIALING) socket_note_dial(s->peer, error);
    s->phase = SOCKET_ENDED;
    s->error = !s->stream.has_ended ? error : s->is_output_shut ? 0 : EPIPE;
    socket_announce(s, UINT32_MAX);
    if (is_orphan(s) || s->stream.is_half_open) socket_free(s);
}

void stream_abort(struct socket *s) {
    if (s->phase == SOCKET_OPEN) transmit_control(s, SEGMENT_RESET);
    end(s, ECONNRESET);
}

void stream_finish(struct socket *s) {
    if (s->is_output_shut) return;
    s->is_output_shut = true;
    transmit_control(s, SEGMENT_CLOSE);
    await_answer(s);
}

void stream_close(struct socket *s) {
    const struct linger *linger = &s->options.linger;
    if (s->phase != SOCKET_OPEN || s->input.size > 0 || (linger->l_onoff && !linger->l_linger)) {
        stream_abort(s);
        return;
    }
    stream_finish(s);
    if (is_acknowledged(s)) socket_free(s);
}

void stream_apply_fault(struct socket *s, const struct host_tcp_fault *fault) {
    struct stream *t = &s->stream;
    if (now_us() < t->silent_until_us) return;
    if (fault->type == HOST_TCP_SILENCE) {
        t->planned_silence.nth = fault->nth;
        t->planned_silence.expiry_us = now_us() + 2 * network_place.election_us;
        t->planned_silence.until_us =
            fault->silence_us > 0 ? now_us() + fault->silence_us : UINT64_MAX;
    } else if (s->phase == SOCKET_DIALING) {
        end(s, ECONNREFUSED);
    } else if (fault->type == HOST_TCP_RESET) {
        stream_abort(s);
    } else if (!is_acknowledged(s) || (has_linux_timers() && t->peer_consumed < t->written)) {
        end(s, ECONNRESET);
    } else {
        t->has_ended = true;
        t->acknowledge_us = 0;
        socket_announce(s, UINT32_MAX);
    }
}

/* ---- receiving ---- */

void stream_consume(struct socket *s, size_t size) {
    struct stream *t = &s->stream;
    t->consumed += size;
    assert(t->consumed <= t->received);
    if (s->phase == SOCKET_OPEN &&
        4 * (t->consumed - t->reported_consumed) >= stream_capacity(s, t->reported_consumed))
        transmit_control(s, SEGMENT_ACK);
}

static struct socket *find(const struct segment *g) {
    for (struct socket *s = sockets; s != nullptr; s = s->next) {
        const bool is_target = s->stream.token == g->target_token;
        if (s->phase == SOCKET_DIALING && is_target) return s;
        if (s->type == SOCK_STREAM && s->phase == SOCKET_OPEN &&
            s->stream.peer_token == g->source_token && (is_target || g->kind == SEGMENT_OPEN))
            return s;
    }
    return nullptr;
}

static struct socket *admit(const struct segment *g) {
    const struct socket *listener = socket_bound_to(SOCK_STREAM, g->target);
    if (listener == nullptr) return nullptr;
    struct socket *s = socket_new(listener->family, SOCK_STREAM);
    s->phase = SOCKET_OPEN;
    s->listener = listener;
    s->local = g->target;
    s->peer = g->source;
    s->name = listener->name;
    s->name_size = listener->name_size;
    s->options = listener->options;
    s->stream = (struct stream){.token = draw_token(s), .peer_token = g->source_token};
    s->stream.is_half_open = has_linux_timers() && !is_local(s);
    if (has_linux_timers()) address_occupy(listener);
    if (!s->stream.is_half_open) socket_announce(listener, READY_IN);
    return s;
}

/* The next process of the node may listen on that TCP port. */
static bool pass_on(struct segment g) {
    if (g.kind != SEGMENT_OPEN || g.target.port > UINT16_MAX) return false;
    if (++g.target.process == network_place.process_count) return false;
    network_send(g, nullptr, 0);
    return true;
}

/* A closed socket is forgotten early, but a local peer needs no answer to the end of its stream. */
static void reject(const struct segment *g) {
    if (g->kind == SEGMENT_RESET || g->kind == SEGMENT_ACK) return;
    if (g->kind == SEGMENT_CLOSE && address_node(g->source.address) == network_place.node) return;
    network_send((struct segment){.kind = SEGMENT_RESET,
                                  .source = g->target,
                                  .target = g->source,
                                  .source_token = g->target_token,
                                  .target_token = g->source_token},
                 nullptr, 0);
}

/* A sender without room keeps asking, because the news of more room may be lost. */
static void take_acknowledgement(struct socket *s, const struct segment *g) {
    struct stream *t = &s->stream;
    const bool had_room = stream_has_room(s), is_progress = g->received > t->acknowledged;
    t->heard_us = now_us();
    t->peer_consumed = MAX(t->peer_consumed, g->consumed);
    if (is_progress) {
        queue_drop(&t->output, g->received - t->acknowledged);
        t->acknowledged = g->received;
        assert(t->acknowledged <= t->written + 1);
    }
    if (is_progress || is_acknowledged(s)) t->resend_us = 0;
    if (!is_acknowledged(s) || !stream_has_room(s)) await_answer(s);
    if (!had_room && stream_has_room(s)) socket_announce(s, READY_OUT);
}

static void take_data(struct socket *s, const struct segment *g, const char *bytes, size_t size) {
    struct stream *t = &s->stream;
    if (g->position > t->received) {
        if (!t->has_reported_gap) transmit_control(s, SEGMENT_GAP);
        t->has_reported_gap = true;
        return;
    }
    const uint64_t known = t->received - g->position;
    if (known < size && !t->has_ended) {
        t->received += size - known;
        t->has_reported_gap = false;
        socket_deliver(s, g->source, bytes + known, size - known);
    } else if (g->kind == SEGMENT_CLOSE && known == 0) {
        t->received++;
        t->has_ended = true;
        socket_announce(s, UINT32_MAX);
    }
    if (t->acknowledge_us == 0) t->acknowledge_us = now_us() + network_place.election_us / 4;
}

static void continue_handshake(struct socket *s, const struct segment *g) {
    if (g->kind == SEGMENT_OPEN) transmit_control(s, SEGMENT_ACCEPT);
    if (g->kind == SEGMENT_ACCEPT && has_linux_timers() && !is_local(s))
        transmit_control(s, SEGMENT_ACK);
    if (!s->stream.is_half_open) return;
    s->stream.is_half_open = g->kind == SEGMENT_OPEN;
    if (s->stream.is_half_open) await_answer(s);
    else socket_announce(s->listener, READY_IN);
}

void network_acknowledge(void) {
    for (struct socket *s = sockets; s != nullptr; s = s->next)
        if (stream_is_active(s) && !is_local(s) && s->stream.acknowledge_us != 0)
            transmit_control(s, SEGMENT_ACK);
}

void stream_receive(const struct segment *g, const char *bytes, size_t size) {
    struct socket *s = find(g);
    if (s == nullptr && g->kind == SEGMENT_OPEN) s = admit(g);
    if (s == nullptr) {
        if (!pass_on(*g)) reject(g);
        return;
    }
    if (now_us() < s->stream.silent_until_us) return;
    if (g->kind == SEGMENT_RESET) {
        end(s, s->phase == SOCKET_DIALING ? ECONNREFUSED : ECONNRESET);
        return;
    }
    if (s->phase == SOCKET_DIALING) {
        s->phase = SOCKET_OPEN;
        s->stream.peer_token = g->source_token;
        socket_note_dial(s->peer, 0);
        s->peer.process = g->source.process;
        socket_announce(s, READY_OUT);
    }
    take_acknowledgement(s, g);
    continue_handshake(s, g);
    if (g->kind == SEGMENT_GAP) resend(s);
    if (g->kind == SEGMENT_DATA || g->kind == SEGMENT_CLOSE) take_data(s, g, bytes, size);
    network_review_timers();
    if (is_orphan(s)) stream_close(s);
}

/* ---- timers, for which the first connection to another node starts a thread ---- */

static struct thread *timer_thread;

/* After the faults, keep-alive must find a dead connection before a deadline of availability. With Linux's timers,
 * that does not help a node that would wait for hours. */
static uint64_t keep_alive_us(const struct socket *s, uint64_t seconds) {
    const bool is_short =
        kernel_host->have_faults_ended && (!has_linux_timers() || s->options.idle_s <= PATIENCE_S);
    return MIN(seconds * MILLION, is_short ? 4 * network_place.election_us : UINT64_MAX);
}

static uint64_t probe_deadline(const struct socket *s) {
    if (s->stream.resend_us != 0) return s->stream.resend_us;
    if (!s->options.keeps_alive) return DEADLINE_NEVER;
    return s->stream.heard_us + keep_alive_us(s, (uint64_t)s->options.idle_s);
}

static uint64_t deadline_of(const struct socket *s) {
    if (!stream_is_active(s) || is_local(s)) return DEADLINE_NEVER;
    const uint64_t acknowledge_us = s->stream.acknowledge_us;
    return MIN(probe_deadline(s), acknowledge_us != 0 ? acknowledge_us : DEADLINE_NEVER);
}

static uint64_t patience_us(const struct socket *s) {
    const struct socket_options *o = &s->options;
    if (o->user_timeout_ms > 0) return (uint64_t)o->user_timeout_ms * 1000;
    if (s->phase == SOCKET_DIALING || s->stream.is_half_open)
        return (uint64_t)DIAL_PATIENCE_S * MILLION;
    if (is_acknowledged(s))
        return keep_alive_us(s, (uint64_t)o->probe_count * (uint64_t)o->probe_interval_s);
    return (uint64_t)(is_orphan(s) ? ORPHAN_PATIENCE_S : PATIENCE_S) * MILLION;
}

/* The pauses double. They stay well below the limit of a stall, which is 60 of the longest election timeouts. */
static uint64_t pause_us(uint64_t waited_us) {
    constexpr int FIRST_US = 200 * 1000;
    constexpr int LONGEST_US = 120 * MILLION;
    constexpr int ELECTIONS_MAX = 32;
    const uint64_t election_us = network_place.election_us;
    if (!has_linux_timers()) return MIN(MAX(waited_us, election_us / 2), 2 * election_us);
    return MIN(waited_us + FIRST_US, MIN(ELECTIONS_MAX * election_us, LONGEST_US));
}

static void expire(struct socket *s) {
    if (probe_deadline(s) > now_us()) {
        transmit_control(s, SEGMENT_ACK);
        return;
    }
    await_answer(s);
    const uint64_t waited_us = now_us() - s->stream.unanswered_since_us;
    /* Linux counts probes, so the peer gets one more chance after the machine has stood still. */
    const bool has_slept =
        has_linux_timers() && now_us() > s->stream.resend_us + network_place.election_us;
    s->stream.resend_us = now_us() + (has_slept ? network_place.election_us : pause_us(waited_us));
    if (waited_us >= patience_us(s) && !has_slept) end(s, ETIMEDOUT);
    else resend(s);
}

static uint64_t first_deadline(void) {
    uint64_t first_us = DEADLINE_NEVER;
    for (const struct socket *s = sockets; s != nullptr; s = s->next)
        first_us = MIN(first_us, deadline_of(s));
    return first_us;
}

[[noreturn]] static void *run_timers(void *unused) {
    (void)unused;
    for (;;) {
        for (struct socket *s = sockets, *next; s != nullptr; s = next) {
            next = s->next;
            if (deadline_of(s) <= now_us()) expire(s);
        }
        scheduler_wait((struct wait){.reason = WAIT_SLEEP, .deadline_us = first_deadline()});
    }
}

void network_review_timers(void) {
    if (timer_thread != nullptr) {
        timer_thread->wait.deadline_us = first_deadline();
    } else if (first_deadline() != DEADLINE_NEVER) {
        timer_thread = scheduler_spawn(run_timers, nullptr, 0);
        if (timer_thread != nullptr) strcpy(timer_thread->name, "tcp");
    }
}
