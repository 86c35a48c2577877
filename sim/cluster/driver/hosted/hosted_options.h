/* hosted_options.h - the struct host_config with which a node starts. */
#ifndef HOSTED_OPTIONS_H
#define HOSTED_OPTIONS_H

#include "hosted_state.h"

/* Prepares the instance for a start with these options. */
void hosted_options_set(const struct cluster *c, const struct node_config *options,
                        struct instance *in);

#endif
