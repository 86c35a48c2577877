#include "system_files.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "link_host.h"
#include "linux/kernel/events/readiness.h"
#include "linux/kernel/identity.h"
#include "mounted_files.h"
#include "process_hooks.h"
#include "program_memory.h"
#include "program_threads.h"

constexpr int TEXT_SIZE = 8192;

/* ---- the standard streams; the state of an output is its number ---- */

static struct description *input_writer;

static long write_output(struct description *d, const void *bytes, size_t size) {
    size = MIN(size, LINK_DATA_MAX);
    link_post(CALL(LINK_OUTPUT, *(int *)d->state, .size = size), bytes);
    return (long)size;
}

static uint32_t output_events(const struct description *d) {
    (void)d;
    return READY_OUT;
}

static const struct waitable output_type = {
    .mode = S_IFIFO | 0600, .write = write_output, .events = output_events};

static void open_streams(void) {
    int ends[2];
    for (int number = STDIN_FILENO; number <= STDERR_FILENO; number++) close(number);
    if (pipe(ends) != 0) link_cannot_start("cannot create its input");
    input_writer = description_of(ends[1]);
    input_writer->flags |= O_NONBLOCK;
    description_hold(input_writer);
    close(ends[1]);
    for (int number = STDOUT_FILENO; number <= STDERR_FILENO; number++)
        *(int *)description_of(readiness_open(&output_type, sizeof number, O_WRONLY))->state =
            number;
}

/* A request that finds the pipe full is lost as a whole, and its result stays unknown. */
void system_files_add_input(const void *bytes, size_t size) {
    input_writer->waitable->write(input_writer, bytes, size);
}

/* ---- texts ---- */

__attribute__((format(printf, 2, 3))) static void invent(const char *path, const char *format,
                                                         ...) {
    char text[TEXT_SIZE];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    mount_add(MOUNT_TEXT, path, text);
}

/* The machine is idle, and the process has hardly any memory. */
static void describe_load(void) {
    char processors[TEXT_SIZE] = "", times[TEXT_SIZE] = "";
    for (uint32_t i = 0; i < node_link->processors; i++) {
        snprintf(processors + strlen(processors), sizeof processors - strlen(processors),
                 "processor\t: %u\nmodel name\t: raftsim\ncpu MHz\t\t: 1000.000\nphysical id\t: "
                 "0\ncore id\t\t: %u\n\n",
                 i, i);
        snprintf(times + strlen(times), sizeof times - strlen(times), "cpu%u 1 0 1 1 0 0 0 0 0 0\n",
                 i);
    }
    invent("/proc/cpuinfo", "%s", processors);
    invent("/proc/stat", "cpu  1 0 1 1 0 0 0 0 0 0\n%sbtime 1735688600\n", times);
    invent("/proc/loadavg", "0.00 0.00 0.00 1/1 %d\n", program_id());
    invent("/proc/uptime", "1000.00 1000.00\n");
    invent("/proc/self/stat",
           "%d (server) R 1 %d %d 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 100000 4194304 256 "
           "0 0 0 %" PRIu64 " 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n",
           program_id(), program_id(), program_id(), PROGRAM_STACK_TOP - PAGE_BYTES);
    invent("/proc/self/statm", "1024 256 0 0 0 0 0\n");
    invent("/proc/self/status",
           "Name:\tserver\nState:\tR (running)\nPid:\t%d\nVmSize:\t4096 kB\nVmRSS:\t1024 "
           "kB\nThreads:\t1\n",
           program_id());
    invent("/proc/self/io", "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: "
                            "0\ncancelled_write_bytes: 0\n");
    mount_add(MOUNT_DESCRIPTORS, "/proc/self/fd", "");
}

/* UBSan takes its options from the first such variable of this file, and by default continues after a report. The
 * program itself sees its environment unchanged. */
void system_files_add_environment(const char *const *variables, size_t count) {
    static const char name[] = "UBSAN_OPTIONS=", halt[] = ":halt_on_error=1:abort_on_error=1";
    const char *options = name;
    size_t size = 0;
    for (size_t i = 0; i < count; i++) {
        if (strncmp(variables[i], name, strlen(name)) == 0) options = variables[i];
        size += strlen(variables[i]) + 1;
    }
    size += strlen(options) + sizeof halt;
    char *bytes = process_allocate(size), *end = stpcpy(stpcpy(bytes, options), halt) + 1;
    for (size_t i = 0; i < count; i++) end = stpcpy(end, variables[i]) + 1;
    mount_add_bytes("/proc/self/environ", bytes, size);
}

void system_files_create(void) {
    constexpr int MEMORY_KB = THREADED_HEAP_SIZE / 1024;
    char nodes[TEXT_SIZE] = "", *end = nodes;
    for (uint32_t id = 1; id <= node_link->node_count; id++)
        end += sprintf(end, "192.0.2.%u n%u\n", id, id);
    invent("/etc/hosts", "127.0.0.1 localhost\n%s", nodes);
    invent("/etc/hostname", "n%u\n", node_link->node);
    invent("/etc/machine-id", "%032x\n", node_link->node);
    invent("/etc/nsswitch.conf", "hosts: files\npasswd: files\ngroup: files\n");
    invent("/etc/resolv.conf", "nameserver 127.0.0.1\n");
    invent("/etc/passwd", "raftsim:x:%d:%d::/:/bin/sh\n", IDENTITY_USER, IDENTITY_USER);
    invent("/etc/group", "raftsim:x:%d:\n", IDENTITY_USER);
    invent("/proc/sys/kernel/hostname", "n%u\n", node_link->node);
    invent("/proc/meminfo", "MemTotal: %d kB\nMemFree: %d kB\nMemAvailable: %d kB\n", MEMORY_KB,
           MEMORY_KB, MEMORY_KB);
    /* pthread_getattr_np() looks for the first stack there. */
    invent("/proc/self/maps", "%" PRIx64 "-%" PRIx64 " rw-p 00000000 00:00 0 [stack]\n",
           PROGRAM_STACK_TOP - PROGRAM_STACK_SIZE, PROGRAM_STACK_TOP);
    invent("/sys/devices/system/cpu/online", "0-%u\n", node_link->processors - 1);
    invent("/sys/devices/system/cpu/possible", "0-%u\n", node_link->processors - 1);
    invent("/proc/mounts", "/dev/sda / ext4 rw 0 0\n");
    mount_add(MOUNT_LINK, "/proc/self/mounts", "/proc/mounts");
    invent("/proc/sys/kernel/random/boot_id", "%08" PRIx32 "-0000-4000-8000-%012x\n",
           (uint32_t)node_link->seed, node_link->node);
    describe_load();
    open_streams();
}
