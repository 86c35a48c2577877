/* draw_load.c - the kind `load`, which aims at full logs and long snapshot transfers. */
#include "run/plan/draw.h"

/* A log fills up only if clients are fast, snapshots are late and slow, and the run is long. The logs
 * of two nodes then differ by most of their length if one of them loses a snapshot in a crash. A
 * stall shows only if the liveness phase needs that node, so nearly all have a bare quorum. */
static void draw_full_logs(struct draw *d) {
    reset_rates(d, PROFILE_CALM);
    set_percent(d, CHOICE_SNAPSHOT_TIME, 90);
    set_percent(d, CHOICE_STORE, 90);
    set_percent(d, CHOICE_SNAPSHOT_FAULT, between(d, 30, 70));
    set_percent(d, CHOICE_CRASH, between(d, 15, 40));
    set_percent(d, CHOICE_INTERRUPT_WRITES, 30);
    set_percent(d, CHOICE_VICTIM, 80);
    set_percent(d, CHOICE_STOP, 3);
    constexpr int SELDOM = 10; /* A gap in the log would shorten it again. */
    set_percent(d, CHOICE_TEAR, SELDOM);
    set_percent(d, CHOICE_TEAR_AGAIN, SELDOM);
    set_percent(d, CHOICE_CRASH_KIND, SELDOM);
    set_percent(d, CHOICE_INTERRUPT_SAVE, SELDOM);
    set_percent(d, CHOICE_LIVE_QUORUM, 95);
    set_percent(d, CHOICE_CLIENT_READ, 0);
    set_percent(d, CHOICE_STAY, 0);
    set_percent(d, CHOICE_FINAL_TRANSFER, 0);
    set_percent(d, CHOICE_FINAL_REMOVALS, 0);
    d->config->spares = d->config->reserve = d->config->operator_us = d->config->lease_us = 0;
    d->config->clients = between(d, 0, 1);
    d->config->client_us = between(d, 200, 600);
    d->config->retry_us = 50 * MS;
    d->config->window = 64;
    d->config->latency_us_min = 100;
    d->config->latency_us_max = between(d, 500, 1500);
    d->config->compact_after = between(d, d->request->log_max / 4, d->request->log_max / 2);
    d->config->fault_us = between(d, 20 * MS, 80 * MS);
    d->config->down_us_max = 600 * MS;
    d->config->hang_us_max = 3000 * MS;
    /* Commands fill three quarters of a log, and the no-ops of falling leaders some of the rest. */
    if (between(d, 0, 3) == 0) set_percent(d, CHOICE_CRASH_NEW_LEADER, between(d, 40, 80));
    if (has_default_steps(d->request)) d->config->steps *= PROFILE_LOAD_LENGTH;
}

/* The transfer of a snapshot takes longer than the clients need to make the leader compact again. The
 * chunks are small, so that `--set chunk=1` still ends in time. */
static void draw_long_transfers(struct draw *d) {
    set_percent(d, CHOICE_CRASH, between(d, 2, 10));
    set_percent(d, CHOICE_LOSS, between(d, 0, 3));
    set_percent(d, CHOICE_LIVE_QUORUM, 10); /* A bare quorum would wait for the transfer. */
    d->config->chunk = between(d, 1, 10);
    d->config->snapshot = d->config->chunk * between(d, 100, 400);
    d->config->compact_after = scaled(d, 1, d->request->log_max < 64 ? d->request->log_max / 8 : 8);
    d->config->client_us = between(d, 2 * MS, 10 * MS);
    d->config->down_us_max = 2000 * MS;
    d->config->latency_us_min = between(d, 2 * MS, 6 * MS);
    d->config->latency_us_max = 2 * d->config->latency_us_min;
}

/* A small log fills up in the other kinds, too, and a follower can only fall behind among three
 * voters or more. In the other cases the no-ops of so many leaders would merely use up the log, after
 * which no bounded log can make progress (check_goal.c). */
void draw_load(struct draw *d) {
    bool may_fill = d->request->log_max >= 256 && d->config->nodes >= 3;
    draw_features(d);
    d->config->liveness_load = 1;
    if (between(d, 0, 3) != 0 && may_fill) draw_full_logs(d);
    else draw_long_transfers(d);
    draw_snapshots(d);
    draw_rare_stalls(d, 1);
}
