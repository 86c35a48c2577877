/* program_usage.c - only Linux knows which pages the program has touched. Its count is the same in every run, because
 * there are no huge pages, no advice is lazy, and swapped pages count too. */
#include "program_usage.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "linux/kernel/files/descriptors.h"
#include "linux/kernel/sockets/socket_state.h"
#include "program_memory.h"
#include "program_threads.h"

/* The runtimes of Go, Java and JavaScript reserve at least so many addresses at once, and malloc() of glibc does not. */
#define COLLECTOR_RESERVE (UINT64_C(256) << 20)

struct memory_map {
    bool is_in_program; /* The present mapping is one of the program. */
    bool has_collector;
    uint64_t touched, writable;
};

/* A mapping begins with a line such as "3c0000000000-3c0000021000 rw-p ...". The later ones begin with a capital. */
static void read_line(struct memory_map *m, const char *line) {
    constexpr int KIB = 1024;
    char *rest;
    if (*line >= 'A' && *line <= 'Z') {
        if (m->is_in_program && (!strncmp(line, "Anonymous:", strlen("Anonymous:")) ||
                                 !strncmp(line, "Swap:", strlen("Swap:"))))
            m->touched += KIB * strtoull(strchr(line, ':') + 1, nullptr, 10);
        return;
    }
    const uint64_t begin = strtoull(line, &rest, 16);
    if (*rest != '-') return;
    const uint64_t size = strtoull(rest + 1, &rest, 16) - begin;
    m->is_in_program = is_program_address(begin);
    if (!m->is_in_program) return;
    if (!strncmp(rest, " rw", strlen(" rw"))) m->writable += size;
    if (!strncmp(rest, " ---", strlen(" ---")) && size >= COLLECTOR_RESERVE)
        m->has_collector = true;
}

static struct memory_map read_memory_map(void) {
    struct memory_map m = {0};
    char bytes[PAGE_BYTES], line[64]; /* Only the start of a line matters. */
    size_t length = 0;
    const long file = REAL(open, "/proc/self/smaps", O_RDONLY);
    if (file < 0) return m;
    for (long size; (size = REAL(read, file, bytes, sizeof bytes)) > 0;)
        for (const char *at = bytes; at < bytes + size; at++) {
            if (*at != '\n') {
                if (length < sizeof line - 1) line[length++] = *at;
                continue;
            }
            line[length] = 0;
            length = 0;
            read_line(&m, line);
        }
    REAL(close, file);
    return m;
}

void program_usage_measure(struct usage *u) {
    const struct memory_map m = read_memory_map();
    for (const struct task *task = tasks; task != nullptr; task = task->next)
        u->amounts[RESOURCE_THREADS]++;
    u->amounts[RESOURCE_SOCKETS] = sockets_count_open();
    u->amounts[RESOURCE_DESCRIPTORS] = descriptors_count();
    if (m.has_collector) u->amounts[RESOURCE_COLLECTED] = m.writable;
    else u->amounts[RESOURCE_RESIDENT] = m.touched;
}
