/* usage.h - how much of each resource a node uses. An amount that raftsim cannot observe is 0. */
#ifndef USAGE_H
#define USAGE_H

#include <stdint.h>

/* A leak of one resource may also use up later ones, as each thread needs memory. */
enum resource {
    RESOURCE_THREADS,
    RESOURCE_SOCKETS,
    RESOURCE_DESCRIPTORS, /* Sockets are among them. */
    RESOURCE_TIMERS,      /* Those of host.h. */
    RESOURCE_FILES,       /* Names on its disk. */
    RESOURCE_DISK,        /* The written bytes of its files. */
    RESOURCE_HEAP,        /* Bytes from malloc() that are not freed. */
    RESOURCE_RESIDENT,    /* The anonymous pages that an executable has touched, in bytes. */
    /* The bytes that an executable has made writable. This replaces RESOURCE_RESIDENT for a runtime with a garbage
     * collector, which touches new pages for minutes or hours before it reuses any. */
    RESOURCE_COLLECTED,
    /* What arrives of its traffic in TRAFFIC_TIMEOUTS election timeouts, at the present rate. */
    RESOURCE_PACKETS,
    RESOURCE_BYTES,
    RESOURCE_COUNT
};

constexpr int TRAFFIC_TIMEOUTS = 1000;

struct usage {
    uint64_t amounts[RESOURCE_COUNT];
};

struct host_impl;
/* Sets the amounts that a runtime knows of its node. It ignores a node that `impl` shows to be of another runtime. */
typedef void usage_measure(const struct host_impl *impl, void *node, struct usage *out);

#endif
