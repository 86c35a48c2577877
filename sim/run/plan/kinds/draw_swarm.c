/* draw_swarm.c - the kind `swarm`, in which each seed has its own faults and times. */
#include "node/catalog/node_facts.h"
#include "run/plan/draw.h"

static void draw_swarm_rates(struct draw *d) {
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++)
        if (choice_table[i].range.one_in != 0) draw_rate(d, (enum choice_label)i);
    set_percent(d, CHOICE_HEAL, between(d, 5, 40));
    if (coin(d)) set_percent(d, CHOICE_EVENT, 20);
}

static uint32_t draw_slack(struct draw *d) {
    switch (between(d, 0, 7)) {
    case 0: return coin(d) ? UINT32_MAX : 0; /* Any pending event may be next. */
    case 1: return scaled(d, 10 * MS, 200 * MS);
    case 2:
    case 3: return scaled(d, 1, 10 * MS);
    default: return 0;
    }
}

static void draw_times(struct draw *d) {
    d->config->batch_max = 1u << between(d, 0, 3);
    /* A run commits few entries: if it kept more of them, most runs would have no snapshot. */
    d->config->compact_after = scaled(d, 1, d->request->log_max < 64 ? d->request->log_max / 8 : 8);
    d->config->slack_us = draw_slack(d);
    d->config->latency_us_min = scaled(d, 10, 2 * MS);
    d->config->latency_us_max = scaled(d, 2 * MS, 40 * MS);
    bool outlives = coin(d); /* A delayed packet may outlive a leadership or two. */
    d->config->delay_us_max =
        outlives ? scaled(d, 2000 * MS, 20000 * MS) : scaled(d, 20 * MS, 2000 * MS);
    d->config->sync_us_max = scaled(d, 200, 40 * MS);
    d->config->heartbeat_us = between(d, 20 * MS, 75 * MS);
    d->config->client_us = scaled(d, 5 * MS, 40 * MS);
    d->config->fault_us = scaled(d, 20 * MS, 160 * MS);
    d->config->down_us_max = scaled(d, 10 * MS, 1000 * MS);
    d->config->pause_us_max = scaled(d, 10 * MS, 1000 * MS);
    d->config->hang_us_max = scaled(d, 10 * MS, 4000 * MS);
}

/* Most bugs need several leaderships in the few steps of a run. Therefore there are many partitions
 * and transfers, and few heartbeats. In some bugs an acknowledgement arrives after its sender has
 * truncated its log, and its receiver leads again. Therefore packets are fast or very late, and
 * disks slow. (A cluster of three has no such acknowledgement: an entry that one follower
 * acknowledges is committed there.) */
static void draw_turnover(struct draw *d) {
    if (coin(d)) {
        set_percent(d, CHOICE_LOSS, 0);
        set_percent(d, CHOICE_CRASH, 0);
        set_percent(d, CHOICE_PAUSE, 0);
    }
    set_percent(d, CHOICE_DELAY, between(d, 10, 30));
    set_percent(d, CHOICE_PARTITION, between(d, 20, 40));
    set_percent(d, CHOICE_HEAL, between(d, 20, 40));
    set_percent(d, CHOICE_TRANSFER, 40);
    d->config->delay_us_max = scaled(d, 100 * MS, 20000 * MS);
    d->config->latency_us_min = scaled(d, 10, 1 * MS);
    d->config->latency_us_max = scaled(d, 1 * MS, 8 * MS);
    d->config->sync_us_max = scaled(d, 5 * MS, 40 * MS);
    d->config->heartbeat_us = 75 * MS;
}

/* Bugs of recovery need a node that loses entries which it has acknowledged, and that is back while
 * the same leader still leads. Therefore crashes are frequent and short, and mostly hit followers.
 * Snapshots are rare, because they repair a follower whatever its leader believes about it. */
static void draw_recoveries(struct draw *d) {
    set_percent(d, CHOICE_CRASH, between(d, 20, 50));
    set_percent(d, CHOICE_CORRUPT, between(d, 40, 80));
    set_percent(d, CHOICE_VICTIM, 20);
    d->config->down_us_max = scaled(d, 5 * MS, 160 * MS);
    d->config->compact_after = d->request->log_max / 4;
}

/* One seed in eight runs the node's storage code on files, where a step takes about twice as long. A
 * node without a format keeps its disk of records (needs_apply). */
void draw_swarm_faults(struct draw *d) {
    draw_times(d);
    draw_features(d);
    draw_swarm_rates(d);
    uint32_t mode = between(d, 0, 7);
    if (mode < 4) draw_turnover(d);
    else if (mode < 6) draw_recoveries(d);
    d->config->liveness_load = between(d, 0, 3) == 0;
    if (between(d, 0, 7) == 0) d->config->disk = DISK_FILES;
    draw_rare_faults(d);
}

void draw_no_faults(struct draw *d) {
    profile_uniform(d->probabilities);
    draw_rate(d, CHOICE_CLIENT_READ);
    d->config->slack_us = 0;
}

/* ---- what only some nodes get ---- */

/* Each command makes a leader send, and often restarts its timer, which hides one that would send no
 * heartbeats by itself. The liveness phase alone does not show that, since its leader needs a command
 * to commit the entries of earlier terms. So one seed in four has no clients until its final requests, and its
 * leader must stay. */
static void draw_no_clients(struct draw *d) {
    if (between(d, 0, 3) != 0 || !profile_node(d->request, node_may_lack_clients)) return;
    d->config->client_us = 0;
    set_percent(d, CHOICE_STAY, 100);
}

/* A snapshot must be much larger than what an event may read at once (hosted_options.c). Reading all of
 * it then takes from half an election timeout to several. */
static void draw_slow_reads(struct draw *d) {
    d->config->byte_us = scaled(d, 16, 127);
    d->config->chunk = between(d, 500, 1000);
    d->config->snapshot = between(d, 16000, 20000);
    d->config->command_size = 1; /* The smallest commands. */
    limit(&d->config->window, 8);
}

/* Slow snapshots matter only while a follower needs one, and most of all if its leader is busy. Here a
 * long isolation leaves a follower behind, and half of the seeds keep writing while it catches up. */
static void draw_slow_catch_up(struct draw *d) {
    enum { SLOW_INSTALL, SLOW_READS, ONE_IN = 8 };
    uint32_t kind = between(d, 0, ONE_IN - 1);
    if (d->config->client_us == 0) return;
    if (kind == SLOW_INSTALL && profile_node(d->request, node_installs_snapshots))
        d->config->install_us = between(d, 300 * MS, 2000 * MS);
    else if (kind == SLOW_READS && profile_node(d->request, node_has_slow_reads))
        draw_slow_reads(d);
    else return;
    set_percent(d, CHOICE_ISOLATION, between(d, 40, 80));
    set_percent(d, CHOICE_PARTITION, 0);
    d->config->compact_late = 0;
    limit(&d->config->compact_after, 8);
    d->config->liveness_load = coin(d);
}

void draw_swarm(struct draw *d) {
    draw_swarm_faults(d);
    draw_no_clients(d);
    draw_slow_catch_up(d);
}
