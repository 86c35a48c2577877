/* setup.h - what the head of a scenario says of its runs. */
#ifndef SETUP_H
#define SETUP_H

#include "base/common/choice.h"
#include "base/common/setting.h"
#include "node/catalog/node_facts.h"
#include "scenario.h"

struct setup {
    struct settings settings;
    struct choice_probabilities probabilities;
    uint64_t seed;
    bool is_manual;
    const char *node; /* The name of the implementation; borrowed from the scenario. */
};

/* Nothing but the size of the cluster and the probabilities of `faults swarm` depends on the seed. */
struct setup setup_read(const struct scenario *s, uint64_t seed);
/* The seed that the file names, or 1. */
uint64_t setup_seed(const struct scenario *s);
/* The last of the seeds that a replay runs. Only the line `kept` asks for more than one. */
uint64_t setup_last_seed(const struct scenario *s);
/* Whether the seed matters. In mode manual it draws the size of the cluster, and varies a kept test. */
bool setup_is_open(const struct scenario *s);
/* The capability that the statement asks of a node, or 0. */
capability_set setup_capability(const struct scenario *s, const struct statement *statement);
/* The name of the implementation that the file names, or "raft". */
const char *setup_node(const struct scenario *s);

#endif
