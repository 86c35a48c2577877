/* server.c - a key-value store that is available while a majority of its servers is. It uses one
 * thread, poll(), three files and raft/. Use it as a template for your own server.
 *
 *     server [--new] ID DIRECTORY PORT...      the ports of all servers, on 127.0.0.1
 *
 * Only the first start of a server has --new, which makes its directory. Without it, a server whose
 * disk was lost does not start: it could vote a second time. Packets are datagrams, since Raft
 * expects no more of a network. They are not encrypted: where others can reach the ports, replace
 * receive_packets() and send_packet().
 *
 * This file drives the core. store.h is the state machine, files.h has the disk I/O, and packet.h
 * and request.h define what is sent. */
#include <arpa/inet.h>
#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "crc32c.h"
#include "files.h"
#include "packet.h"
#include "storage.h"
#include "store.h"

enum { HEARTBEAT_MS = 100, ELECTION_MS = 600, COMPACT_AFTER = RAFT_LOG_MAX / 4 };
enum { BATCH_PACKETS = 64, QUEUE_MAX = 1024 };
/* The largest record: the snapshot and a full log. The sectors leave room for the framing. */
enum {
    BUFFER_SIZE = sizeof(struct store) + sizeof(struct raft_snapshot) + 2 * (size_t)RAFT_SECTOR +
                  RAFT_LOG_MAX * (sizeof(struct request) + sizeof(struct raft_entry) + 16)
};

static struct raft raft;
static struct raft_effects effects;
static struct raft_contents contents;
static struct request requests[RAFT_LOG_MAX]; /* That of entry i is at i % RAFT_LOG_MAX. */
static struct store store, snapshot, incoming;
static struct {
    uint64_t handle; /* 0: the slot is free. */
    struct request request;
} reads[RAFT_READS_MAX + 1]; /* Those that wait in the core, and one that arrives. */
static uint64_t read_handle; /* Starts at a random number, to be unique across restarts. */
static uint8_t buffer[BUFFER_SIZE];
static struct storage_files files = {
    .calls = &posix_calls, .raft = &raft, .contents = &contents, .buffer = buffer};
static int network;
static uint64_t timeout_us;
static uint16_t ports[RAFT_NODES_MAX + 1]; /* By id of the server. */
static struct {
    uint16_t port;
    size_t size;
    uint8_t bytes[sizeof(struct packet)];
} queue[QUEUE_MAX];
static uint32_t queue_count;

static void stop(const char *what, const char *cause) {
    fprintf(stderr, "server: %s: %s\n", what, cause);
    exit(1);
}

static uint64_t read_clock(void) {
    struct timespec now;
    clock_gettime(CLOCK_BOOTTIME, &now);
    return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

/* ---- 1. save ---- */

static void save(void) {
    assert(raft_storage_size(&files.storage, &raft, &contents) <= sizeof buffer);
    storage_files_save(&files);
}

/* ---- 2. send ---- */

static void send_packet(uint16_t port, const void *bytes, size_t size) {
    struct sockaddr_in to = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    sendto(network, bytes, size, 0, (struct sockaddr *)&to, sizeof to);
}

/* Queues a packet until all issued writes are durable. If the queue is full, the packet is dropped,
 * as it might be in the network. */
static void queue_packet(uint16_t port, const void *bytes, size_t size) {
    if (queue_count == QUEUE_MAX) return;
    queue[queue_count].port = port;
    queue[queue_count].size = size;
    memcpy(queue[queue_count++].bytes, bytes, size);
}

static void flush_packets(void) {
    for (uint32_t i = 0; i < queue_count; i++)
        send_packet(queue[i].port, queue[i].bytes, queue[i].size);
    queue_count = 0;
}

/* A leader's entries are sent immediately, so its peers save them in parallel with it. */
static void send_message(const struct raft_outgoing *outgoing) {
    static struct packet p;
    const struct raft_message *m = &outgoing->message;
    size_t size = offsetof(struct packet, chunk);
    packet_encode(&p, m);
    if (m->type == RAFT_APPEND) {
        for (uint32_t i = 0; i < m->entry_count; i++)
            p.requests[i] = requests[(m->index + 1 + i) % RAFT_LOG_MAX];
        size += m->entry_count * sizeof p.requests[0];
    } else if (m->type == RAFT_CHUNK) {
        memcpy(p.chunk, (const uint8_t *)&snapshot + m->chunk.offset, m->chunk.length);
        size += m->chunk.length;
    }
    if (outgoing->after <= raft.durable) send_packet(ports[m->target], &p, size);
    else queue_packet(ports[m->target], &p, size);
}

/* ---- 3. set the timer ---- */

static void set_timer(enum raft_timer timer) {
    long wait_ms =
        timer == RAFT_TIMER_HEARTBEAT ? HEARTBEAT_MS : ELECTION_MS + random() % ELECTION_MS;
    timeout_us = read_clock() + (uint64_t)wait_ms * 1000;
}

/* ---- 4. apply, 5. answer ---- */

static void answer(const struct request *request, struct reply reply) {
    queue_packet((uint16_t)from_le32(request->port), &reply, sizeof reply);
}

static void refuse(const struct request *request, enum reply_status status) {
    answer(request, (struct reply){.id = request->id,
                                   .status = to_le32(status),
                                   .leader = to_le32(raft.leader)});
}

static void apply_entry(raft_index index, bool is_answered) {
    struct request request = requests[index % RAFT_LOG_MAX];
    const struct raft_entry *entry = raft_entry_at(&raft, index);
    if (entry->type != RAFT_COMMAND || raft_verdict_at(&raft, index) != RAFT_EXECUTED) return;
    /* In a log of raftsim 0.2.0, a put belongs to a session of the core, which has checked it. */
    if (entry->session != 0) request.session = to_le64(0);
    struct reply reply = store_apply(&store, &request, index);
    if (is_answered) answer(&request, reply);
}

/* The core completes each read exactly once, which frees its slot. */
static uint32_t find_read(uint64_t handle) {
    uint32_t i = 0;
    while (i < RAFT_READS_MAX && reads[i].handle != handle) i++;
    assert(reads[i].handle == handle);
    return i;
}

static void answer_read(const struct raft_read *read) {
    uint32_t i = find_read(read->handle);
    if (read->is_served) answer(&reads[i].request, store_get(&store, &reads[i].request));
    else refuse(&reads[i].request, REPLY_ASK_LEADER);
    reads[i].handle = 0;
}

/* ---- a step ---- */

/* If the step appended entries, those from `first` on refer to these requests. */
static void keep_requests(raft_index first, const struct request *taken, uint32_t count) {
    for (raft_index i = effects.save_from; i != 0 && i <= raft.last && i < first + count; i++)
        requests[i % RAFT_LOG_MAX] = taken[i - first];
}

/* Executes the step's effects except the write, because one write may serve many steps. */
static void finish_step(void) {
    const struct raft_effects *e = &effects;
    if (e->apply_snapshot) store = incoming;
    if (e->save_snapshot) snapshot = store;
    for (uint32_t i = 0; i < e->message_count; i++) send_message(&e->messages[i]);
    if (e->timer != RAFT_TIMER_KEEP) set_timer(e->timer);
    for (raft_index i = e->apply_from; i != 0 && i <= e->apply_to; i++)
        apply_entry(i, e->answer_from != 0 && i >= e->answer_from);
    for (uint32_t i = 0; i < e->read_count; i++) answer_read(&e->reads[i]);
}

static void begin_step(struct raft_event event) {
    event.now_us = read_clock();
    raft_step(&raft, &event, &effects);
}

static void step(struct raft_event event) {
    begin_step(event);
    finish_step();
}

/* The log may drop what the state machine has applied: the next write stores both again. */
static void compact_log(void) {
    struct raft_event event = {.type = RAFT_COMPACT};
    event.u.compact.index = raft.commit;
    event.u.compact.state = raft_crc32c(0, &store, sizeof store);
    event.u.compact.size = sizeof store;
    step(event);
}

/* ---- input ---- */

static void receive_message(raft_id source, const struct packet *p, size_t attached) {
    struct raft_message m;
    if (!packet_decode(p, &m) || m.source != source) return;
    if (m.type == RAFT_APPEND && attached != m.entry_count * sizeof p->requests[0]) return;
    if (m.type == RAFT_CHUNK &&
        (attached != m.chunk.length || m.chunk.offset > sizeof incoming - attached ||
         !store_has_size(m.chunk.snapshot.size)))
        return;
    begin_step((struct raft_event){.type = RAFT_RECEIVE, .u.message = &m});
    if (effects.save_chunk) {
        if (m.chunk.offset == 0) memset(&incoming, 0, sizeof incoming);
        memcpy((uint8_t *)&incoming + m.chunk.offset, p->chunk, attached);
    }
    keep_requests(m.index + 1, p->requests, m.entry_count);
    finish_step();
}

static void receive_request(struct request *r, uint16_t port) {
    r->port = to_le32(port);
    if (!store_accepts(r)) {
        refuse(r, REPLY_INVALID);
    } else if (from_le32(r->type) == REQUEST_GET) {
        uint32_t i = find_read(0);
        reads[i].handle = ++read_handle;
        reads[i].request = *r;
        step((struct raft_event){.type = RAFT_READ, .u.read = read_handle});
    } else {
        raft_index first = raft.last + 1;
        begin_step((struct raft_event){.type = RAFT_PROPOSE, .u.propose.type = RAFT_COMMAND});
        keep_requests(first, r, 1);
        if (effects.refusal != RAFT_ACCEPTED) refuse(r, REPLY_ASK_LEADER);
        finish_step();
    }
}

/* Receives the packets that have arrived. */
static void receive_packets(void) {
    static union {
        struct packet packet;
        struct request request;
    } in;
    for (int i = 0; i < BATCH_PACKETS; i++) {
        struct sockaddr_in from = {0};
        socklen_t length = sizeof from;
        ssize_t size =
            recvfrom(network, &in, sizeof in, MSG_DONTWAIT, (struct sockaddr *)&from, &length);
        if (size < 0) return;
        uint16_t port = ntohs(from.sin_port);
        raft_id id = RAFT_NODES_MAX;
        while (id > 0 && ports[id] != port) id--;
        size_t head = offsetof(struct packet, chunk);
        if (id == 0 && size == sizeof in.request) receive_request(&in.request, port);
        else if (id != 0 && (size_t)size >= head)
            receive_message(id, &in.packet, (size_t)size - head);
    }
}

/* ---- start ---- */

static void create(const struct raft_config *config, const struct raft_snapshot *first) {
    raft_init(&raft, config, &(struct raft_durable){.snapshot = first}, &effects);
    storage_files_create(&files);
}

static void take_data(void *to, const struct raft_data *from, bool has_right_size) {
    if (!has_right_size) stop("cannot load the disk", "another version of the server wrote it");
    memcpy(to, from->start, from->size);
}

/* Without a readable snapshot the server begins with the first one, which holds nothing. */
static void load(const struct raft_config *config, const struct raft_snapshot *first) {
    static struct raft_stored stored;
    uint8_t *bytes[RAFT_STORAGE_FILES];
    enum raft_storage_state state = storage_files_load(&files, &stored, bytes);
    if (state == RAFT_STORAGE_LOST)
        stop(files.directory, "term and vote are lost: replace the server, under another id");
    if (state == RAFT_STORAGE_UNFIT || stored.newest.self != config->self)
        stop(files.directory, "another server has written this");
    if (state == RAFT_STORAGE_DAMAGED)
        fprintf(stderr, "server %u: entries are lost; the others bring them back\n", config->self);
    const struct raft_data *saved = &stored.contents.state;
    if (stored.durable.snapshot == NULL) stored.durable.snapshot = first;
    else take_data(&snapshot, saved, store_has_size(saved->size));
    store = snapshot;
    raft_init(&raft, config, &stored.durable, &effects);
    for (raft_index i = raft.snapshot.index + 1; i <= raft.last; i++) {
        saved = &stored.contents.commands[i % RAFT_LOG_MAX];
        take_data(&requests[i % RAFT_LOG_MAX], saved, saved->size == sizeof requests[0]);
    }
    for (int i = 0; i < RAFT_STORAGE_FILES; i++) free(bytes[i]);
    storage_files_resume(&files);
}

static void open_network(uint16_t port) {
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    network = socket(AF_INET, SOCK_DGRAM, 0);
    if (network < 0 || bind(network, (struct sockaddr *)&address, sizeof address) != 0)
        stop("cannot use the port", strerror(errno));
}

/* Handles all input, saves once, and then sends. */
static void serve(void) {
    uint64_t now_us = read_clock();
    int wait_ms = timeout_us > now_us ? (int)((timeout_us - now_us) / 1000) + 1 : 0;
    poll(&(struct pollfd){.fd = network, .events = POLLIN}, 1, wait_ms);
    receive_packets(); /* First: a message of the leader may restart the timer. */
    if (read_clock() >= timeout_us) step((struct raft_event){.type = RAFT_TIMEOUT});
    if (raft.commit >= raft.snapshot.index + COMPACT_AFTER) compact_log();
    while (raft.durable < raft.written) {
        save();
        step((struct raft_event){.type = RAFT_SAVED, .u.saved = raft.written});
    }
    flush_packets();
}

static bool read_ports(char **arguments, int count) {
    for (int i = 0; i < count; i++) {
        ports[i + 1] = number_of(arguments[i]);
        if (ports[i + 1] == 0) return false;
    }
    return true;
}

int main(int argc, char **argv) {
    bool is_new = argc > 1 && strcmp(argv[1], "--new") == 0;
    char **arguments = argv + 1 + is_new;
    int server_count = argc - 3 - is_new;
    int self = server_count > 0 ? number_of(arguments[0]) : 0;
    if (self < 1 || self > server_count || server_count > RAFT_NODES_MAX ||
        !read_ports(arguments + 2, server_count)) {
        fprintf(stderr, "usage: server [--new] ID DIRECTORY PORT...\n");
        return 2;
    }
    struct raft_config config = {.self = (raft_id)self,
                                 .batch_max = RAFT_BATCH_MAX,
                                 .patience = ELECTION_MS / HEARTBEAT_MS,
                                 .pre_vote = true,
                                 .check_quorum = true,
                                 .window = 64,
                                 .chunk_max = CHUNK_MAX,
                                 .election_us = ELECTION_MS * 1000};
    open_network(ports[self]);
    if (getrandom(&read_handle, sizeof read_handle, 0) != sizeof read_handle)
        stop("cannot get random numbers", strerror(errno));
    read_handle /= 2; /* It must not wrap around to 0. */
    srandom((unsigned)read_handle);
    contents.state = (struct raft_data){&snapshot, sizeof snapshot};
    for (int i = 0; i < RAFT_LOG_MAX; i++)
        contents.commands[i] = (struct raft_data){&requests[i], sizeof requests[i]};
    struct raft_snapshot first = {.members.voters = ((raft_set)2 << server_count) - 2};
    files.directory = arguments[1];
    if (is_new) create(&config, &first);
    else load(&config, &first);
    set_timer(effects.timer);
    for (;;) serve();
}
