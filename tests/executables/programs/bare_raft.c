/* bare_raft.c - a key-value server with Raft and membership changes, and without arguments its client. It has no C
 * library, so it makes the same system calls on every machine. bare_raft.server describes it.
 *
 * The log is the only state: a read is an entry too, and its result is the last put before it. Node N is the member N,
 * and after its replacement the member N + SUCCESSOR. */
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <stddef.h>
#include <sys/syscall.h>
#include <time.h>

enum { LINE_SIZE = 96, LOG_MAX = 1 << 14, BATCH_MAX = 16, SUCCESSOR = 8, MEMBER_END = 2 * SUCCESSOR };
enum { PEER_PORT = 7000, CLIENT_PORT = 7001, ELECTION_MS = 500, HEARTBEAT_MS = 100 };
enum kind { VOTE, GRANT, APPEND, ACCEPT, REJECT };

struct entry {
    int term;
    char request[LINE_SIZE]; /* Such as "7 put k1 v1". */
};

/* bare_raft_decoder.py reads this layout. */
struct message {
    int kind, source, target, term, index, index_term, commit, count;
    struct entry entries[BATCH_MAX];
};

/* The journal is a series of these. One whose index is not 0 replaces the log from that index on. */
struct record {
    unsigned checksum;
    int term, vote, index;
    struct entry entry;
};

static struct entry entries[LOG_MAX];
static char has_client[LOG_MAX];
static int self, founders, members, term, vote, votes, leader, last, commit, last_change;
static int next[MEMBER_END], match[MEMBER_END];
static long journal, peers, clients, deadline_ms;
static struct sockaddr_in client;

/* ---- the missing library ---- */

static long call(long number, long a, long b, long c, long address, long address_size) {
    register long flags __asm__("r10") = 0, fifth __asm__("r8") = address, sixth __asm__("r9") = address_size;
    __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c), "r"(flags), "r"(fifth), "r"(sixth) : "rcx", "r11", "memory");
    return number;
}
#define CALL(name, a, b, c) call(SYS_##name, (long)(a), (long)(b), (long)(c), 0, 0)

static void require(int has_worked) {
    if (!has_worked) CALL(exit_group, 1, 0, 0);
}

/* Compilers call these two for assignments of structs. */
void *memcpy(void *target, const void *source, size_t size) {
    for (size_t i = 0; i < size; i++) ((volatile char *)target)[i] = ((const char *)source)[i];
    return target;
}

void *memset(void *target, int byte, size_t size) {
    for (size_t i = 0; i < size; i++) ((volatile char *)target)[i] = (char)byte;
    return target;
}

static unsigned hash(const void *bytes, size_t size) {
    unsigned result = 2166136261u; /* The constants are those of FNV-1a. */
    for (size_t i = 0; i < size; i++) result = (result ^ ((const unsigned char *)bytes)[i]) * 16777619u;
    return result;
}

static const char *word(const char *text, int position) {
    for (; position > 0 && *text != 0; text++) position -= *text == ' ';
    return text;
}

static int is_same_word(const char *a, const char *b) {
    while (*a > ' ' && *a == *b) a++, b++;
    return *a <= ' ' && *b <= ' ';
}

static int has_verb(const char *request, const char *verb) { return is_same_word(word(request, 1), verb); }

static char *add_word(char *end, const char *text) {
    while (*text > ' ') *end++ = *text++;
    *end++ = ' ';
    return end;
}

static char *add_digits(char *end, unsigned number) {
    if (number >= 10) end = add_digits(end, number / 10);
    *end++ = (char)('0' + number % 10);
    return end;
}

static long now_ms(void) {
    struct timespec time;
    CALL(clock_gettime, CLOCK_MONOTONIC, &time, 0);
    return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static struct sockaddr_in address_of(unsigned host, unsigned short port) {
    return (struct sockaddr_in){AF_INET, __builtin_bswap16(port), {__builtin_bswap32(host)}};
}

static void send_to(long socket, const void *bytes, long size, struct sockaddr_in target) {
    call(SYS_sendto, socket, (long)bytes, size, (long)&target, sizeof target);
}

static long listen_at(unsigned short port) {
    const struct sockaddr_in address = address_of(INADDR_ANY, port);
    const long socket = CALL(socket, AF_INET, SOCK_DGRAM, 0);
    CALL(bind, socket, &address, sizeof address);
    return socket;
}

/* ---- the log and the disk ---- */

static int is_change(const char *request) { return has_verb(request, "leave") || has_verb(request, "join"); }

static void follow_change(int index) {
    const char *request = entries[index].request;
    if (!is_change(request)) return;
    const int node = *word(request, 2) - '0';
    members = has_verb(request, "join") ? members | 1 << (node + SUCCESSOR) : members & ~(1 << node);
    last_change = index;
}

static void set_entry(int index, const struct entry *entry) {
    if (index <= last_change) {
        members = founders, last_change = 0;
        for (int earlier = 1; earlier < index; earlier++) follow_change(earlier);
    }
    entries[last = index] = *entry;
    follow_change(index);
}

static unsigned checksum_of(const struct record *r) { return hash(&r->term, sizeof *r - sizeof r->checksum); }

static void write_record(int index) {
    struct record r = {0, term, vote, index, entries[index]};
    r.checksum = checksum_of(&r);
    require(CALL(write, journal, &r, sizeof r) == sizeof r);
}

static void sync_journal(void) { require(CALL(fsync, journal, 0, 0) == 0); }

static void recover(void) {
    journal = CALL(open, "journal", O_CREAT | O_RDWR, 0600);
    require(journal >= 0);
    CALL(fsync, CALL(open, ".", O_RDONLY, 0), 0, 0);
    long size = 0, count;
    for (struct record r; (count = CALL(read, journal, &r, sizeof r)) == sizeof r && r.checksum == checksum_of(&r); size += sizeof r) {
        term = r.term, vote = r.vote;
        if (r.index != 0) set_entry(r.index, &r.entry);
    }
    require(count >= 0);
    CALL(ftruncate, journal, size, 0);
    CALL(lseek, journal, size, SEEK_SET);
    sync_journal();
}

/* ---- answers ---- */

static void answer(const char *request, const char *status, const char *value) {
    char line[3 * LINE_SIZE], *end = add_word(add_word(line, request), status);
    for (; *value >= ' '; value++) *end++ = *value;
    if (end[-1] == ' ') end--;
    *end++ = '\n';
    send_to(clients, line, end - line, client);
}

static const char *value_before(int index, const char *key) {
    while (--index > 0)
        if (has_verb(entries[index].request, "put") && is_same_word(word(entries[index].request, 2), key))
            return word(entries[index].request, 3);
    return "";
}

static void commit_up_to(int index) {
    while (commit < index) {
        const char *request = entries[++commit].request;
        if (has_client[commit]) answer(request, "ok", has_verb(request, "get") ? value_before(commit, word(request, 2)) : "");
    }
}

/* ---- replication ---- */

static int is_majority(int set) {
    int balance = 0;
    for (int member = 1; member < MEMBER_END; member++)
        if (members >> member & 1) balance += set >> member & 1 ? 1 : -1;
    return balance > 0;
}

static void send_message(enum kind kind, int target, int index, int count) {
    struct message m = {kind, self, target, term, index, entries[index].term, commit, count};
    memcpy(m.entries, &entries[index + 1], count * sizeof(struct entry));
    const unsigned host = 0xc0000200 + target % SUCCESSOR; /* Node N has the address 192.0.2.N. */
    send_to(peers, &m, (char *)&m.entries[count] - (char *)&m, address_of(host, PEER_PORT));
}

static void replicate(int peer) {
    const int missing = last + 1 - next[peer];
    send_message(APPEND, peer, next[peer] - 1, missing < BATCH_MAX ? missing : BATCH_MAX);
}

static void broadcast(void) {
    deadline_ms = now_ms() + HEARTBEAT_MS;
    for (int peer = 1; peer < MEMBER_END; peer++)
        if (peer != self && members >> peer & 1) replicate(peer);
}

static void postpone_election(void) {
    unsigned char random;
    CALL(getrandom, &random, 1, 0);
    deadline_ms = now_ms() + ELECTION_MS + ELECTION_MS * random / 256;
}

static void stop_following(void) {
    if (leader == self) postpone_election();
    leader = votes = 0;
    memset(has_client + commit, 0, last - commit + 1);
}

static void advance_commit(void) {
    match[self] = last;
    for (int index = last; index > commit && entries[index].term == term; index--) {
        int copies = 0;
        for (int member = 1; member < MEMBER_END; member++) copies |= (match[member] >= index) << member;
        if (is_majority(copies)) commit_up_to(index);
    }
    if (commit >= last_change && !(members >> self & 1)) stop_following();
}

static void propose(struct entry entry) {
    entry.term = term;
    set_entry(last + 1, &entry);
    write_record(last);
    sync_journal();
    broadcast();
    advance_commit();
}

static void receive_append(const struct message *m) {
    leader = m->source;
    postpone_election();
    if (m->index > last || entries[m->index].term != m->index_term) return send_message(REJECT, leader, m->index, 0);
    int has_written = 0, index = m->index;
    for (const struct entry *entry = m->entries; entry < m->entries + m->count; entry++) {
        if (++index <= last && entries[index].term == entry->term) continue;
        set_entry(index, entry);
        write_record(index);
        has_written = 1;
    }
    if (has_written) sync_journal();
    commit_up_to(m->commit < index ? m->commit : index);
    send_message(ACCEPT, leader, index, 0);
}

/* A follower's committed entries match those of every leader. */
static void receive_reply(const struct message *m) {
    const int peer = m->source, previous = next[peer], known = m->kind == ACCEPT ? m->index : m->commit;
    if (m->kind == ACCEPT && known > match[peer]) match[peer] = known;
    next[peer] = (known > match[peer] ? known : match[peer]) + 1;
    if (next[peer] != previous && next[peer] <= last) replicate(peer);
    advance_commit();
}

/* ---- elections ---- */

static void save_vote(int new_term, int new_vote) {
    if (new_term > term) stop_following();
    term = new_term, vote = new_vote;
    write_record(0);
    sync_journal();
}

static void count_vote(int voter) {
    votes |= 1 << voter;
    if (leader != 0 || !(votes >> self & 1) || !is_majority(votes)) return;
    leader = self;
    for (int peer = 1; peer < MEMBER_END; peer++) next[peer] = last + 1, match[peer] = 0;
    propose((struct entry){0});
}

static void start_election(void) {
    postpone_election();
    if (!(members >> self & 1)) return;
    save_vote(term + 1, self);
    for (int peer = 1; peer < MEMBER_END; peer++)
        if (peer != self && members >> peer & 1) send_message(VOTE, peer, last, 0);
    count_vote(self);
}

static void receive_vote(const struct message *m) {
    const int last_term = entries[last].term;
    const int is_up_to_date = m->index_term != last_term ? m->index_term > last_term : m->index >= last;
    if ((vote != 0 && vote != m->source) || !is_up_to_date) return;
    save_vote(term, m->source);
    postpone_election();
    send_message(GRANT, m->source, 0, 0);
}

/* ---- events ---- */

static void serve_peer(void) {
    struct message m;
    if (CALL(read, peers, &m, sizeof m) <= 0 || m.target != self) return;
    if (m.term > term) save_vote(m.term, 0);
    if (m.term < term) {
        if (m.kind == APPEND) send_message(REJECT, m.source, 0, 0);
    } else if (m.kind == VOTE) receive_vote(&m);
    else if (m.kind == GRANT) count_vote(m.source);
    else if (m.kind == APPEND) receive_append(&m);
    else if (leader == self) receive_reply(&m);
}

static void serve_client(void) {
    struct entry entry = {0};
    const char *request = entry.request;
    char text[LINE_SIZE] = "";
    if (call(SYS_recvfrom, clients, (long)request, LINE_SIZE - 1, (long)&client, (long)&(int){sizeof client}) <= 0) return;
    if (has_verb(request, "leader")) {
        if (leader != 0) add_digits(text, leader % SUCCESSOR);
        answer(request, "ok", text);
    } else if (has_verb(request, "checksum")) {
        add_digits(add_word(add_digits(text, commit), ""), hash(entries + 1, commit * sizeof entry));
        answer(request, "ok", text);
    } else if (has_verb(request, "local-get")) {
        answer(request, "ok", value_before(commit + 1, word(request, 2)));
    } else if (leader != self || (is_change(request) && (last_change > commit || entries[commit].term != term))) {
        answer(request, "refused", "");
    } else {
        has_client[last + 1] = 1;
        propose(entry);
    }
}

static void serve(void) {
    recover();
    peers = listen_at(PEER_PORT), clients = listen_at(CLIENT_PORT);
    postpone_election();
    for (;;) {
        struct pollfd sockets[] = {{(int)peers, POLLIN}, {(int)clients, POLLIN}};
        const long wait_ms = deadline_ms - now_ms();
        if (wait_ms > 0) CALL(poll, sockets, 2, wait_ms);
        else if (leader == self) broadcast();
        else start_election();
        if (sockets[0].revents != 0) serve_peer();
        if (sockets[1].revents != 0) serve_client();
    }
}

/* The client passes each request to its server, and prints each answer. */
static void relay(void) {
    const long server = CALL(socket, AF_INET, SOCK_DGRAM, 0);
    for (;;) {
        struct pollfd sources[] = {{0, POLLIN}, {(int)server, POLLIN}};
        char line[3 * LINE_SIZE];
        long size = 0;
        CALL(poll, sources, 2, -1);
        if (sources[0].revents != 0) {
            while (CALL(read, 0, line + size, 1) == 1 && line[size] != '\n') size++;
            send_to(server, line, size, address_of(INADDR_LOOPBACK, CLIENT_PORT));
        } else if ((size = CALL(read, server, line, sizeof line)) > 0) {
            CALL(write, 1, line, size);
        }
    }
}

/* The arguments are the node's id, the number of nodes, and any third word for a node that joins. */
void start(const long *stack) {
    const char *const *arguments = (const char *const *)stack + 1;
    if (stack[0] == 1) relay();
    self = *arguments[1] - '0' + (stack[0] > 3 ? SUCCESSOR : 0);
    members = founders = (2 << (*arguments[2] - '0')) - 2;
    serve();
}

__asm__(".globl _start\n_start: mov %rsp, %rdi\ncall start");
