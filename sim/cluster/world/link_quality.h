/* link_quality.h - the loss and the latency that a timed scenario gives to single links.
 *
 * Like the settings that they replace, they only decide which actions happen and when. A recording
 * therefore needs no statement for them, and they are not in checkpoints. */
#ifndef LINK_QUALITY_H
#define LINK_QUALITY_H

#include "cluster.h"

/* These concern the links from `sources` to `targets`, and the packets that leave from now on. */
void link_quality_set_loss(struct cluster *c, node_set sources, node_set targets, uint32_t percent);
void link_quality_set_latency(struct cluster *c, node_set sources, node_set targets,
                              struct latency_range latency);
/* Lets the packets in flight arrive within the latency of the run. Returns the number of those that were due later. */
uint32_t link_quality_hasten(struct cluster *c, node_set sources, node_set targets);
/* Returns the links to the settings of the run. Their packets in flight arrive within its latency, which
 * the deadlines of the liveness phase assume. */
void link_quality_restore(struct cluster *c, node_set sources, node_set targets);

static inline struct latency_range link_quality_latency(const struct cluster *c,
                                                        const struct packet *p) {
    if (node_set_has(c->network.has_latency[p->source], p->target))
        return c->network.latencies[p->source][p->target];
    const uint32_t shift = config_latency_shift(&c->config, p->source, p->target);
    return (struct latency_range){c->config.latency_us_min >> shift,
                                  c->config.latency_us_max >> shift};
}

/* Chooses whether the packet is lost. */
static inline bool link_quality_loses(struct cluster *c, const struct packet *p) {
    const uint16_t link = choice_link(p->source, p->target);
    if (!node_set_has(c->network.has_loss[p->source], p->target))
        return choice_take(c->choices, CHOICE_LOSS, link, 2) != 0;
    const uint32_t percent = c->network.loss_percents[p->source][p->target];
    return choice_take(c->choices, CHOICE_LINK_LOSS, link, 100) + percent >= 100;
}

#endif
