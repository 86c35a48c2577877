/* kv_statement.h - the statements and conditions for key-value stores. */
#ifndef KV_STATEMENT_H
#define KV_STATEMENT_H

#include "base/common/text.h"
#include "cluster/world/cluster.h"
#include "run/scenario/scenario.h"

static inline bool statement_is_kv_request(const struct statement *s) {
    return s->form >= FORM_KV_PUT && s->form <= FORM_KV_CANCEL;
}
static inline bool statement_has_key(const struct statement *s) {
    return s->form >= FORM_KV_PUT && s->form < FORM_KV_WATCH;
}
static inline bool statement_is_kv_condition(const struct statement *s) {
    return s->form >= FORM_KV_RESULT && s->form <= FORM_KV_WATCHED;
}

/* REQUIRES: statement_is_kv_request(). */
struct kv_request kv_statement_request(const struct statement *s);
/* Keeps the clients of a workload away from the keys, values and watches of the scenario. */
void kv_statement_reserve(const struct scenario *scenario, struct cluster *c);
/* Returns what the node lacks for the statement, or NULL. */
const char *kv_statement_missing(const struct statement *s, const struct node_impl *impl);
/* `is` gets the present state, unless it is NULL. REQUIRES: statement_is_kv_condition(). */
bool kv_statement_holds(const struct kv_history *h, const struct statement *s, node_id id,
                        struct text *is);

#endif
