/* kv_statement.h - the statements and conditions for key-value stores. */
#ifndef KV_STATEMENT_H
#define KV_STATEMENT_H

#include "base/common/text.h"
#include "cluster/world/cluster.h"
#include "run/scenario/scenario.h"

/* REQUIRES: TRAIT_KV_REQUEST. */
struct kv_request kv_statement_request(const struct scenario *scenario, const struct statement *s);
/* Keeps the clients of a workload away from the keys, values and watches of the scenario. */
void kv_statement_reserve(const struct scenario *scenario, struct cluster *c);
/* Returns what the node lacks for the statement, or nullptr. */
const char *kv_statement_missing(const struct scenario *scenario, const struct statement *s,
                                 const struct node_impl *impl);
/* `is` gets the present state, unless it is nullptr. REQUIRES: TRAIT_KV_CONDITION. */
bool kv_statement_holds(const struct kv_history *h, const struct statement *s, node_id id,
                        struct text *is);
/* True if the request or the watch of that condition exists. */
bool kv_statement_has_subject(const struct kv_history *h, const struct statement *s, node_id id);
/* True if, on a store, the condition is about the nodes' own copies of keys. */
static inline bool kv_statement_needs_copies(const struct statement *s) {
    return s->form == FORM_APPLIED || s->form == FORM_APPLIED_HAS || s->form == FORM_CONVERGED;
}

#endif
