/* raft_library.h - the core with both of its adapters. The program contains the correct core, and each
 * mutant is a library that exports this symbol. */
#ifndef RAFT_LIBRARY_H
#define RAFT_LIBRARY_H

struct raft_library {
    const struct node_impl *stepped;
    const struct host_impl *hosted; /* nullptr in the engine of reports. */
};

extern __attribute__((visibility("default"))) const struct raft_library raftsim_core;

#endif
