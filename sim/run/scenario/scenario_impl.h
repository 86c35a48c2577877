/* scenario_impl.h - the implementations that a scenario names for its nodes. */
#ifndef SCENARIO_IMPL_H
#define SCENARIO_IMPL_H

#include "node/catalog/nodes.h"
#include "scenario.h"

struct scenario_impl_error {
    const char *name; /* Borrowed from the scenario. */
    struct node_problem problem;
};

/* That of `node NAME`, or a mixture if there are lines `node n3 NAME`. nullptr: there is no
 * implementation of the name that `error` gets. */
const struct node_impl *scenario_impl(const struct scenario *s, struct scenario_impl_error *error);

#endif
