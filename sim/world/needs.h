/* needs.h - settings that a run gets because the library of its node forbids all else. */
#ifndef NEEDS_H
#define NEEDS_H

#include "config.h"
#include "raftsim/node.h"
#include "violation.h"

struct node_need {
    enum node_support flag;
    const char *field; /* A name of config.h. */
    uint32_t value;    /* The least that the node needs. */
};
/* Ends with an element without a field. */
extern const struct node_need node_needs[];

static inline bool node_has_need(const struct node_impl *impl, const struct node_need *need) {
    return (impl->supports & (uint32_t)need->flag) != 0;
}
/* Raises the settings to what the node needs, and leaves out what it cannot do. */
void needs_apply(const struct node_impl *impl, struct cluster_config *config);
/* Scales all times of a drawn configuration to the timeouts that a hosted node declares. */
void needs_scale(const struct node_impl *impl, struct cluster_config *config);
/* The level of a run: that of the node, unless the setting `observe` lowers it. */
enum level needs_level(const struct node_impl *impl, const struct cluster_config *config);

#endif
