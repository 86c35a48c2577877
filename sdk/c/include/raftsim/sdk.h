/* sdk.h - helpers for a node that is written against host.h: a clock, a random source, formatted
 * labels and log lines, panics, a byte buffer and whole reads and writes.
 * It compiles as C11 and C++17. */
#ifndef RAFTSIM_SDK_H
#define RAFTSIM_SDK_H

#include <raftsim/host.h>

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#if __has_include(<execinfo.h>)
#include <execinfo.h>
#endif

#define RAFTSIM_PRINTF(at) __attribute__((format(printf, at, (at) + 1)))

enum { RAFTSIM_TEXT_MAX = 1024, RAFTSIM_FRAMES_MAX = 48 }; /* Longer ones are cut. */

/* ---- bytes ---- */

/* Zero-initialise it, and free() its bytes. They have the alignment of malloc(). */
struct raftsim_buffer {
    unsigned char *bytes;
    size_t size, capacity;
};

/* Adds `size` uninitialised bytes, and returns them. Aborts if there is no memory. */
static inline unsigned char *raftsim_buffer_extend(struct raftsim_buffer *b, size_t size) {
    if (!b->bytes || size > b->capacity - b->size) {
        if (size > SIZE_MAX / 4 - b->size) abort();
        b->capacity = 2 * (b->size + size) + 256;
        void *grown = realloc(b->bytes, b->capacity);
        if (!grown) abort();
        b->bytes = (unsigned char *)grown;
    }
    b->size += size;
    return b->bytes + b->size - size;
}

static inline void raftsim_buffer_add(struct raftsim_buffer *b, const void *bytes, size_t size) {
    if (size > 0) memcpy(raftsim_buffer_extend(b, size), bytes, size);
}

static inline void raftsim_buffer_set(struct raftsim_buffer *b, const void *bytes, size_t size) {
    b->size = 0;
    raftsim_buffer_add(b, bytes, size);
}

static inline uint32_t raftsim_get_u32(const void *bytes) {
    const unsigned char *b = (const unsigned char *)bytes;
    return (uint32_t)b[0] | (uint32_t)b[1] << 8 | (uint32_t)b[2] << 16 | (uint32_t)b[3] << 24;
}

static inline uint64_t raftsim_get_u64(const void *bytes) {
    const uint64_t high = raftsim_get_u32((const unsigned char *)bytes + 4);
    return high << 32 | raftsim_get_u32(bytes);
}

/* The three numbers with which every command starts. */
struct raftsim_command {
    uint64_t id, session, serial;
};

static inline struct raftsim_command raftsim_command_header(const void *command) {
    const unsigned char *b = (const unsigned char *)command;
    const struct raftsim_command header = {raftsim_get_u64(b), raftsim_get_u64(b + 8),
                                           raftsim_get_u64(b + 16)};
    return header;
}

/* ---- the host of a node ---- */

struct raftsim_context {
    struct host *host;
    struct host_config config;
    uint64_t random;
};

static inline void raftsim_init(struct raftsim_context *sim, struct host *host,
                                const struct host_config *config) {
    sim->host = host;
    sim->config = *config;
    sim->random = config->seed;
}

static inline uint64_t raftsim_now(const struct raftsim_context *sim) { return sim->host->now_us; }
/* Microseconds since 1970. This clock differs between nodes, and jumps both ways. */
static inline uint64_t raftsim_wall(const struct raftsim_context *sim) {
    return sim->host->wall_us;
}

/* SplitMix64 (Steele, Lea and Flood, 2014). */
static inline uint64_t raftsim_random(struct raftsim_context *sim) {
    uint64_t z = sim->random += 0x9e3779b97f4a7c15;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return z ^ z >> 31;
}

/* Returns a random time from election_min_us to election_max_us. */
static inline uint64_t raftsim_election_timeout(struct raftsim_context *sim) {
    const uint64_t range = sim->config.election_max_us - sim->config.election_min_us + 1;
    return sim->config.election_min_us + raftsim_random(sim) % range;
}

/* Sends a packet with a formatted label. Call host->send() to add a promise. */
RAFTSIM_PRINTF(5)
static inline void raftsim_send(const struct raftsim_context *sim, uint32_t to, const void *bytes,
                                size_t size, const char *label, ...) {
    char text[RAFTSIM_TEXT_MAX];
    if (sim->config.is_tracing) {
        va_list arguments;
        va_start(arguments, label);
        vsnprintf(text, sizeof text, label, arguments);
        va_end(arguments);
    }
    sim->host->send(sim->host, to, bytes, size, sim->config.is_tracing ? text : NULL, NULL);
}

RAFTSIM_PRINTF(2)
static inline void raftsim_log(const struct raftsim_context *sim, const char *format, ...) {
    if (!sim->config.is_tracing) return;
    char text[RAFTSIM_TEXT_MAX];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    sim->host->log(sim->host, text);
}

/* ---- panics ---- */

struct raftsim_backtrace {
    void *frames[RAFTSIM_FRAMES_MAX];
    int count;
};

/* It is not inlined, so that the first frame is always in the node's library. */
__attribute__((noinline, unused)) static void raftsim_backtrace_take(struct raftsim_backtrace *b) {
    b->count = 0;
#if __has_include(<execinfo.h>)
    b->count = backtrace(b->frames, RAFTSIM_FRAMES_MAX);
#endif
}

/* Adds a line such as "libnode.so(+0x1a2b)" for each frame. Absolute addresses and the frames of
 * raftsim itself are left out, because they differ between two runs of one seed. */
static inline void raftsim_backtrace_print(const struct raftsim_backtrace *b,
                                           struct raftsim_buffer *text) {
#if __has_include(<execinfo.h>)
    char **lines = b->count > 0 ? backtrace_symbols(b->frames, b->count) : NULL;
    if (!lines) return;
    int last = b->count - 1;
    while (last > 0 && strncmp(lines[last], lines[0], strcspn(lines[0], "(") + 1) != 0) last--;
    for (int i = 1; i <= last; i++) {
        const char *slash = strrchr(lines[i], '/');
        const char *name = slash ? slash + 1 : lines[i];
        raftsim_buffer_add(text, "\n", 1);
        raftsim_buffer_add(text, name, strcspn(name, " "));
    }
    free((void *)lines);
#else
    (void)b, (void)text;
#endif
}

static inline void raftsim_panic_at(struct host *host, const char *kind, const char *message,
                                    const struct raftsim_backtrace *where) {
    struct raftsim_buffer text = {NULL, 0, 0};
    raftsim_buffer_add(&text, message, strlen(message));
    raftsim_backtrace_print(where, &text);
    raftsim_buffer_add(&text, "", 1);
    host->panic(host, kind, (const char *)text.bytes);
    free(text.bytes);
}

/* Reports a finding with a backtrace, and returns. The format is its kind, so that findings that
 * differ only in their values count as one. */
RAFTSIM_PRINTF(2)
static inline void raftsim_panic(const struct raftsim_context *sim, const char *format, ...) {
    char message[RAFTSIM_TEXT_MAX];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    struct raftsim_backtrace where;
    raftsim_backtrace_take(&where);
    raftsim_panic_at(sim->host, format, message, &where);
}

/* ---- options ---- */

/* Returns the position of an option in config.options, or -1 if the node does not declare it. */
static inline int raftsim_find_option(const struct raftsim_context *sim, const char *name) {
    const struct host_impl *impl = sim->config.impl;
    for (int i = 0; i < HOST_OPTIONS_MAX && (impl->capabilities & HOST_OPTIONS); i++)
        if (impl->options[i].count > 0 && strcmp(impl->options[i].name, name) == 0) return i;
    return -1;
}

/* Returns the value that an option has in this run. If it is not declared, it panics and returns 0. */
static inline uint64_t raftsim_option(const struct raftsim_context *sim, const char *name) {
    const int position = raftsim_find_option(sim, name);
    if (position >= 0) return sim->config.options[position];
    raftsim_panic(sim, "the option %s is not declared", name);
    return 0;
}

/* ---- files ---- */

/* Panics if the result of a file call is an error. Returns whether the call has succeeded. In a node
 * that declares HOST_FILE_ERRORS, that panic is a clean exit if raftsim has injected the error. */
static inline bool raftsim_check(const struct raftsim_context *sim, int64_t result,
                                 const char *action) {
    if (result >= 0) return true;
    char message[RAFTSIM_TEXT_MAX];
    snprintf(message, sizeof message, "cannot %s: %s", action, strerror((int)-result));
    /* A backtrace is slow, and a clean exit does not show it. */
    const struct host_impl *impl = sim->config.impl;
    const bool is_injected =
        impl && (impl->capabilities & HOST_FILE_ERRORS) && (result == -EIO || result == -ENOSPC);
    struct raftsim_backtrace where;
    where.count = 0;
    if (!is_injected) raftsim_backtrace_take(&where);
    raftsim_panic_at(sim->host, "FileError", message, &where);
    return false;
}

/* Writes all bytes, of which pwrite() may take only some. Returns 0, or a negated errno. */
static inline int raftsim_write_all(struct host *host, int file, const void *bytes, size_t size,
                                    uint64_t offset) {
    for (size_t done = 0; done < size;) {
        const int64_t count =
            host->pwrite(host, file, (const char *)bytes + done, size - done, offset + done);
        if (count <= 0) return count < 0 ? (int)count : -EIO;
        done += (size_t)count;
    }
    return 0;
}

/* Replaces the buffer's contents by those of an open file. Returns 0, or a negated errno. */
static inline int raftsim_read_all(struct host *host, int file, struct raftsim_buffer *out) {
    out->size = 0;
    int64_t size = host->size(host, file);
    if (size > 0)
        size = host->pread(host, file, raftsim_buffer_extend(out, (size_t)size), (size_t)size, 0);
    out->size = size < 0 ? 0 : (size_t)size;
    return size < 0 ? (int)size : 0;
}

#endif
