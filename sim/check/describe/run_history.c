/* run_history.c - feeds each history, and collects their evidence. */
#include "run_history.h"

#include "odd_replica.h"
#include "slow_links.h"

void run_history_add(struct run_history *h, const struct cluster *c, const struct performed *p) {
    packet_history_add(&h->packets, c, p);
    output_history_add(&h->outputs, c, p);
    fault_history_add(&h->faults, c, p);
    connection_history_add(&h->connections, c, p);
    state_origins_add(&h->origins, c, p);
}

void run_history_cite(const struct run_history *h, const struct cluster *c, struct violation *v) {
    if (!v->is_found) return;
    odd_replica_cite(&h->packets, c, v);
    packet_history_cite(&h->packets, c, v);
    output_history_cite(&h->outputs, v);
    slow_links_cite(c, v);
    connection_history_cite(&h->connections, c, v);
    fault_history_cite(&h->faults, c, v);
    state_origins_cite(&h->origins, c, v);
}
