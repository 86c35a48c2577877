/* raft_library.c - from this symbol, the linker reaches all code that a copy of the core needs. */
#include "raft_library.h"

#include "raftsim/host.h"
#include "raftsim/node.h"

extern const struct node_impl node_raft;

const struct raft_library raftsim_core = {
    .stepped = &node_raft,
#ifndef __wasm__
    .hosted = &raftsim_host,
#endif
};
