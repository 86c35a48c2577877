/* node_traits.c - the traits of the two interfaces. */
#include "node_traits.h"

const struct node_traits hosted_traits = {.write_noun = "sync",
                                          .has_own_files = true,
                                          .has_own_timers = true,
                                          .has_own_snapshots = true,
                                          .has_own_labels = true,
                                          .has_long_events = true,
                                          .has_declarations = true};
const struct node_traits stepped_traits = {.write_noun = "write"};

const struct host_impl stepped_declarations = {.level = LEVEL_NODE_H,
                                               .command_max = HOST_BYTES_MAX};
