/* draw_server.c - the kinds for stores, and for nodes with TCP. */
#include "run/plan/draw.h"

/* A narrow version number overflows only after hundreds of writes of one key. The clients leave a key that has
 * too many unanswered writes, so the cluster is faster than they are, and faults are rare. */
void draw_hot_key(struct draw *d) {
    struct cluster_config *config = d->config;
    draw_features(d);
    set_percent(d, CHOICE_KV_HOT, 100);
    set_percent(d, CHOICE_KV_TYPE, 30); /* Most requests are puts at the leader. */
    set_percent(d, CHOICE_KV_NODE, 10);
    set_percent(d, CHOICE_CRASH, between(d, 0, 4));
    config->nodes = profile_usual_nodes(d->request);
    config->latency_us_min = config->sync_us_min = 10;
    config->latency_us_max = config->sync_us_max = scaled(d, 50, 400);
    config->client_us = scaled(d, 1 * MS, 4 * MS);
    if (has_default_steps(d->request)) config->steps = PROFILE_STEPS_MAX * PROFILE_LOAD_LENGTH;
}

/* Resets and failed sends would repair a silent connection, and end one that waits for a late reply. */
static void draw_tcp_fault(struct draw *d, enum choice_label fault, uint32_t percent) {
    set_percent(d, CHOICE_RESET, 0);
    set_percent(d, CHOICE_FAILED_SEND, 0);
    set_percent(d, fault, percent);
}

/* A silent connection does lasting harm only while both its ends stay up, in the same roles. A run has
 * only a dozen ticks, and a server recovers from the loss of most connections. */
void draw_silence(struct draw *d) {
    draw_swarm_faults(d);
    const bool is_only_fault = coin(d);
    if (is_only_fault) {
        draw_no_faults(d);
        set_percent(d, CHOICE_LIVE_QUORUM, 0);
        set_percent(d, CHOICE_STALL, 0);
    }
    draw_tcp_fault(d, CHOICE_SILENCE, is_only_fault ? 100 : between(d, 20, 70));
}

void draw_long_outage(struct draw *d) {
    draw_swarm_faults(d);
    draw_tcp_fault(d, CHOICE_LONG_OUTAGE, between(d, 20, 70));
}

/* A replacement needs most nodes for several election timeouts, which frequent faults would seldom allow.
 * Those of ticks pause when it is overdue, but those of packets could not. The liveness phase needs all nodes, so none may be
 * corrupted. No other fault stops a node or starts a stopped one. */
void draw_replacement(struct draw *d) {
    struct cluster_config *config = d->config;
    draw_swarm_faults(d);
    if (coin(d)) {
        draw_no_faults(d);
        set_percent(d, CHOICE_VICTIM, 30);
    }
    set_percent(d, CHOICE_CORRUPT, 0);
    set_percent(d, CHOICE_STOP, 0);
    set_percent(d, CHOICE_RETURN, 0);
    set_percent(d, CHOICE_DELAY, 0);
    set_percent(d, CHOICE_LOSS, 0);
    limit(&config->slack_us, 1 * MS);
    set_percent(d, CHOICE_REPLACE, between(d, 30, 90));
    limit(&config->fault_us, 50 * MS);
    config->client_us = scaled(d, 15 * MS, 60 * MS);
    if (config->nodes < PLAN_USUAL_NODES) config->nodes = profile_usual_nodes(d->request);
}

/* A restart revives a server whose thread has died of an error, so some seeds have no crash. In the others, the
 * crashes lead to the starts at which a server reads its files. */
void draw_disk_errors(struct draw *d) {
    draw_swarm_faults(d);
    if (between(d, 0, 3) != 0) {
        draw_no_faults(d);
        set_percent(d, CHOICE_CRASH, coin(d) ? between(d, 5, 20) : 0);
        set_percent(d, CHOICE_INTERRUPT, 0);
        set_percent(d, CHOICE_LIVE_QUORUM, 20);
    }
    d->config->file_errors = 1;
    set_percent(d, CHOICE_FAIL, scaled(d, 3, 12));
    if (has_default_steps(d->request)) set_percent(d, CHOICE_ERROR_SERIES, 100);
}
