// forward.cpp - a node in C++: each call goes on to the naive node, which is C.
#include "raftsim/node.h"

extern "C" const node_impl node_naive;

static void start(void *node, const node_config *config, const disk *disk, node_effects *out) {
    node_naive.start(node, config, disk, out);
}

static void step(void *node, const node_event *event, node_effects *out) {
    node_naive.step(node, event, out);
}

static node_impl forward() {
    node_impl impl = node_naive;
    impl.start = start;
    impl.step = step;
    return impl;
}

const node_impl raftsim_node = forward();
