#include "program_report.h"

#include <elf.h>
#include <string.h>
#include <sys/procfs.h>

#include "base/common/text.h"
#include "link_host.h"
#include "linux/kernel/sockets/socket_state.h"
#include "program_loader.h"
#include "program_symbols.h"
#include "program_threads.h"
#include "program_usage.h"

/* ---- a stall ---- */

/* One or two failures are usual while a peer starts. */
static void describe_dials(struct text *t, uint64_t nodes) {
    constexpr int COUNT_MIN = 3;
    const char *before = "cannot reach ";
    for (const struct failed_dial *f = failed_dials; f < failed_dials + FAILED_DIALS_MAX; f++) {
        if (f->count < COUNT_MIN || !(nodes >> f->node & 1)) continue;
        if (f->port > UINT16_MAX) text_add(t, "%sa Unix socket", before);
        else text_add(t, "%sport %u of n%u", before, f->port, f->node);
        text_add(t, " (%s, %u times)", f->error == ECONNREFUSED ? "refused" : "no answer",
                 f->count);
        before = ", ";
    }
}

static void describe_ports(struct text *t) {
    for (const struct socket *s = sockets; s != nullptr; s = s->next) {
        const bool is_udp = s->type == SOCK_DGRAM && s->phase == SOCKET_FRESH && s->local.port != 0;
        if (s->phase != SOCKET_LISTENING && !is_udp) continue;
        if (t->length > 0) text_add(t, ", ");
        if (s->family == AF_UNIX)
            text_add(t, "%.*s", (int)sizeof s->name.sun_path, s->name.sun_path);
        else
            text_add(t, "%s port %u%s", is_udp ? "UDP" : "TCP", s->local.port,
                     s->local.address == 0              ? ""
                     : s->local.address >= NODE_NETWORK ? " (not on loopback)"
                                                        : " (only on loopback)");
    }
    if (t->length == 0) text_add(t, "no port");
}

static void describe_silence(struct text *t, uint64_t nodes) {
    uint64_t peers = 0;
    for (const struct socket *s = sockets; s != nullptr; s = s->next)
        if (s->phase == SOCKET_OPEN && s->description != nullptr &&
            s->stream.silent_until_us > kernel_host->now_us)
            peers |= UINT64_C(1) << address_node(s->peer.address);
    peers &= nodes;
    if (peers == 0) return;
    text_add(t, "%shas connections with ", t->length > 0 ? ", and " : "");
    for (uint64_t rest = peers; rest != 0; rest &= rest - 1)
        text_add(t, "%sn%d", rest == peers ? "" : ",", __builtin_ctzll(rest));
    text_add(t, " that a fault still silences, and needs a timeout that replaces them");
}

/* Dials to a node that raftsim keeps away must fail. They are a cause only if the program waits for them, so they are
 * named only if there is no other trouble. */
static void describe_peers(struct text *t) {
    describe_dials(t, ~node_link->outsiders);
    describe_silence(t, ~node_link->outsiders);
    if (t->length > 0) return;
    describe_dials(t, node_link->outsiders);
    if (t->length > 0) text_add(t, ", which raftsim keeps away on purpose");
}

static void describe_troubles(struct text *t) {
    describe_peers(t);
    const struct task *task = tasks;
    while (task != nullptr && !task_keeps_polling(task)) task = task->next;
    if (task == nullptr) return;
    const char *function = symbols_function_at((uint64_t)task->registers.general[REG_RIP]);
    text_add(t, "%shas a thread that has been in a busy loop for %llu s, now in %s",
             t->length > 0 ? ", and " : "", (unsigned long long)task->thread->polled_us / 1000000,
             function != nullptr ? function : "a function without a name");
}

/* ---- a core file ---- */

static void add_note(uint32_t type, const void *bytes, size_t size) {
    const struct {
        Elf64_Nhdr header;
        char name[8];
    } head = {{sizeof "CORE", (uint32_t)size, type}, "CORE"};
    if (node_link->data_size + sizeof head + size > sizeof node_link->data) return;
    memcpy(mempcpy(node_link->data + node_link->data_size, &head, sizeof head), bytes, size);
    node_link->data_size += sizeof head + size;
}

static void add_thread_note(const struct task *task) {
    /* This is the order of struct user_regs_struct. */
    static const int order[] = {REG_R15, REG_R14, REG_R13, REG_R12,    REG_RBP, REG_RBX, REG_R11,
                                REG_R10, REG_R9,  REG_R8,  REG_RAX,    REG_RCX, REG_RDX, REG_RSI,
                                REG_RDI, REG_RAX, REG_RIP, REG_CSGSFS, REG_EFL, REG_RSP};
    struct elf_prstatus status = {.pr_pid = task->id};
    for (size_t i = 0; i < sizeof order / sizeof order[0]; i++)
        status.pr_reg[i] = (elf_greg_t)task->registers.general[order[i]];
    status.pr_reg[offsetof(struct user_regs_struct, fs_base) / sizeof(elf_greg_t)] =
        task->registers.thread_pointer;
    add_note(NT_PRSTATUS, &status, sizeof status);
}

/* A debugger begins in the first thread, which should be the one that has ended the program. */
static void write_core_notes(void) {
    for (int is_current = 1; is_current >= 0; is_current--)
        for (const struct task *task = tasks; task != nullptr; task = task->next)
            if ((task->thread == scheduler_current) == is_current) add_thread_note(task);
    add_note(NT_AUXV, program_vector.iov_base, program_vector.iov_len);
}

static void write_usage(void) {
    struct usage usage = {0};
    program_usage_measure(&usage);
    memcpy(node_link->data, &usage, sizeof usage);
}

void program_report(enum link_turn query) {
    struct text t = text_begin(node_link->data, sizeof node_link->data);
    node_link->data_size = 0;
    if (query == LINK_QUERY_PORTS) describe_ports(&t);
    else if (query == LINK_QUERY_TROUBLES) describe_troubles(&t);
    else if (query == LINK_QUERY_USAGE) write_usage();
    else write_core_notes();
}
