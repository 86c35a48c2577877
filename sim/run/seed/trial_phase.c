/* trial_phase.c - writes, reads through every node, and then measures how long the cluster needs to replace its leader. */
#include "trial_phase.h"

#include "cluster/engine/engine.h"
#include "cluster/world/presumed_leader.h"
#include "key_value/requests/kv_state.h"
#include "phase.h"

bool trial_phase_is_due(const struct cluster *c) {
    return c->config.steps == 0 && node_facts(c->impl)->has_description &&
           c->config.client_us != 0 && c->config.creation_crash == 0 && c->config.warm_up == 0;
}

/* The functions of this file return false if the run has ended. */
static bool run_for(struct trial_phase *t, uint64_t time_us) {
    for (const uint64_t until_us = t->cluster->clock_us + time_us;
         cluster_run(t->cluster, until_us);)
        if (!t->observe(t->context)) return false;
    return true;
}

static bool send_request(struct trial_phase *t, node_id id, struct kv_request r) {
    struct cluster *c = t->cluster;
    cluster_perform(c, &(struct action){ACTION_KV, id, .at_us = c->clock_us, .u.kv = r});
    return t->observe(t->context);
}

/* ---- reads ---- */

/* Returns 0 if some node has served a read of that key, or else a failed read. The error of a node that has tried
 * says more than a refusal. */
static kv_id find_failed_read(const struct kv_history *h, uint32_t key) {
    kv_id failed = kv_names(h, key).last_request;
    FOR_EACH_OF_KEY (id, h, key) {
        if (kv_at(h, id)->result == KV_OK) return 0;
        if (kv_at(h, id)->result == KV_UNKNOWN) failed = id;
    }
    return failed;
}

/* The final requests read only written keys. A follower may refuse a read, but some node must serve it. */
static bool read_absent_key(struct trial_phase *t, enum kv_type type) {
    struct cluster *c = t->cluster;
    if (!node_has_kv(c->impl, type)) return true;
    const struct kv_request read = {(uint8_t)type, .key = c->kv_history.key_max + 1};
    for (int round = 0; round < TRIAL_TIMEOUTS_MAX; round++) {
        FOR_EACH_NODE (id, cluster_ids(c))
            if (!send_request(t, id, read)) return false;
        if (!run_for(t, c->config.election_us_min / 2)) return false;
        if (find_failed_read(&c->kv_history, read.key) == 0) return true;
    }
    t->failed_read = find_failed_read(&c->kv_history, read.key);
    return false;
}

/* ---- a failover ---- */

/* Isolates the node, and measures the time until another acknowledges a put. */
static bool measure_failover(struct trial_phase *t, node_id away) {
    constexpr int PUTS_PER_TIMEOUT = 4;
    struct cluster *c = t->cluster;
    const node_set others = cluster_ids(c) & ~node_bit(away);
    const uint64_t from_us = c->clock_us, timeout_us = c->config.election_us_min;
    const kv_id last = c->kv_history.last;
    t->failover_us = 0;
    cluster_perform(c, &(struct action){ACTION_PARTITION, .at_us = from_us,
                                        .u.links = {node_bit(away), others}});
    if (!t->observe(t->context)) return false;
    while (c->kv->last_write <= last && c->clock_us < from_us + TRIAL_TIMEOUTS_MAX * timeout_us) {
        const uint32_t key = c->kv_history.key_max + 1;
        FOR_EACH_NODE (id, others) {
            const struct kv_request put = {KV_PUT, .key = key,
                                           .value = c->kv_history.value_max + 1};
            if (!send_request(t, id, put)) return false;
        }
        if (!run_for(t, timeout_us / PUTS_PER_TIMEOUT)) return false;
    }
    const kv_id write = c->kv->last_write;
    t->failover_us =
        (write > last ? kv_at(&c->kv_history, write)->ended.at_us : c->clock_us) - from_us;
    cluster_perform(c, &(struct action){ACTION_HEAL, .at_us = c->clock_us});
    return t->observe(t->context);
}

/* The presumed leader may be a follower, whose absence costs no time. The next node is tried then. */
static bool replace_leader(struct trial_phase *t) {
    const struct cluster *c = t->cluster;
    const uint32_t nodes = c->config.nodes, first = leader_acting(c) + nodes - 1;
    if (cluster_quorum_size(c, QUORUM_COMMIT, cluster_voters(c)) == nodes) return true;
    for (uint32_t i = 0; i < nodes && t->failover_us < c->config.election_us_min / 2; i++)
        if (!measure_failover(t, (node_id)(1 + (first + i) % nodes))) return false;
    return true;
}

/* ---- the whole phase ---- */

/* The liveness phase reports a setup that does not end. */
bool trial_phase_run(struct trial_phase *t) {
    struct cluster *c = t->cluster;
    struct phase setup = {0};
    choice_end_faults(c->choices);
    do {
        if (phase_step(&setup, c) == nullptr) return true;
        if (!t->observe(t->context)) return false;
    } while (c->setup_awaits != 0);
    return read_absent_key(t, KV_GET) && read_absent_key(t, KV_LOCAL_GET) && replace_leader(t);
}
