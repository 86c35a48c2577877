/* server_trial.c - writes, reads through every node, and then measures how long the cluster needs to replace its leader. */
#include "server_trial.h"

#include <string.h>

#include "base/os/shared_memory.h"
#include "base/os/terminal/output.h"
#include "check/describe/log_history.h"
#include "cluster/engine/engine.h"
#include "cluster/world/presumed_leader.h"
#include "key_value/requests/kv_state.h"
#include "node/server/server_client.h"
#include "node/server/server_node.h"
#include "search/campaign/supervisor.h"

/* These count election timeouts. An election takes one or two, and a few more if the votes are split. */
enum { TIMEOUTS_USUAL_MAX = 8, TIMEOUTS_MAX = 30, PUTS_PER_TIMEOUT = 4 };

struct server_trial {
    struct subprocess_progress progress;
    struct campaign campaign;
    struct log_history output;
    struct run_result result;
    bool measures_failover, has_written;
    char problem[VIOLATION_TEXT_SIZE]; /* What has failed, or "". */
    char long_error[CLIENT_ERROR_SIZE];
    uint64_t failover_us; /* 0: it is unknown. */
    uint64_t decoded[WIRE_KIND_COUNT];
};

/* Returns false if a check has ended the run. */
static bool run_for(struct simulator *s, uint64_t time_us) {
    struct cluster *c = s->cluster;
    for (const uint64_t until_us = c->clock_us + time_us; cluster_run(c, until_us);) {
        checks_observe(s->checks, c, &c->record);
        if (checks_violation(s->checks) != NULL || checks_undecided(s->checks) != NULL)
            return false;
    }
    subprocess_beat();
    return true;
}

static void send_request(struct simulator *s, node_id id, struct kv_request r) {
    struct cluster *c = s->cluster;
    cluster_perform(c, &(struct action){ACTION_KV, id, .at_us = c->clock_us, .u.kv = r});
    checks_observe(s->checks, c, &c->record);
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

/* The final requests have read only written keys. A follower may refuse a read, but some node must serve it. */
static bool read_absent_key(struct simulator *s, enum kv_type type, struct text *problem) {
    struct cluster *c = s->cluster;
    const struct kv_request read = {(uint8_t)type, .key = c->kv_history.key_max + 1};
    bool is_running = true;
    kv_id failed = 0;
    for (int round = 0; is_running && round < TIMEOUTS_MAX && (round == 0 || failed != 0);
         round++) {
        FOR_EACH_NODE (id, cluster_ids(c)) send_request(s, id, read);
        is_running = run_for(s, c->config.election_us_min / 2);
        failed = find_failed_read(&c->kv_history, read.key);
    }
    if (checks_violation(s->checks) != NULL) {
        text_add(problem, "%s", checks_violation(s->checks)->text);
    } else if (is_running && failed != 0) {
        text_add(problem, "no node can read an absent key: ");
        kv_add_operation(problem, kv_at(&c->kv_history, failed));
    }
    return is_running && problem->length == 0;
}

/* Returns true if the run can continue. */
static bool check_reads(struct simulator *s, struct server_trial *t) {
    struct text problem = text_begin(t->problem, sizeof t->problem);
    if (t->result.outcome == RUN_PASSED)
        return read_absent_key(s, KV_GET, &problem) &&
               (!node_has_kv(s->cluster->impl, KV_LOCAL_GET) ||
                read_absent_key(s, KV_LOCAL_GET, &problem));
    text_add(&problem, "%s",
             t->result.outcome == RUN_UNDECIDED ? t->result.reason : t->result.violation.text);
    return false;
}

/* ---- a failover ---- */

/* Isolates the node, and returns the time until another acknowledges a put; 0: a check has ended the run. */
static uint64_t measure_failover(struct simulator *s, node_id away) {
    struct cluster *c = s->cluster;
    const node_set others = cluster_ids(c) & ~node_bit(away);
    const uint64_t from_us = c->clock_us, timeout_us = c->config.election_us_min;
    const kv_id last = c->kv_history.last;
    cluster_perform(c, &(struct action){ACTION_PARTITION, .at_us = from_us,
                                        .u.links = {node_bit(away), others}});
    while (c->kv->last_write <= last && c->clock_us < from_us + TIMEOUTS_MAX * timeout_us) {
        FOR_EACH_NODE (id, others)
            send_request(s, id,
                         (struct kv_request){KV_PUT, .key = c->kv_history.key_max + 1,
                                             .value = c->kv_history.value_max + 1});
        if (!run_for(s, timeout_us / PUTS_PER_TIMEOUT)) return 0;
    }
    cluster_perform(c, &(struct action){ACTION_HEAL, .at_us = c->clock_us});
    return (c->kv->last_write > last ? kv_at(&c->kv_history, c->kv->last_write)->ended.at_us
                                     : c->clock_us) -
           from_us;
}

/* ---- the whole trial ---- */

/* The presumed leader may be a follower, whose absence costs no time. The next node is tried then. */
static void try_in_child(void *context) {
    struct server_trial *t = context;
    struct simulator s;
    struct cluster_config config;
    struct choices choices;
    campaign_draw(&t->campaign, 1, NULL, &config, &choices);
    config.steps = config.warm_up = config.creation_crash = 0;
    if (config_problem(&config) != NULL) return;
    choice_end_faults(&choices);
    supervisor_simulator_new(&s, t->campaign.impl, CHECK_ALL, NULL);
    struct cluster *c = s.cluster;
    c->observer = log_history_begin(&t->output, NULL);
    run_execute(&s, &config, &choices, &t->result);
    t->has_written = c->kv->write_count > 0;
    const bool has_passed = check_reads(&s, t);
    FOR_EACH_NODE (id, cluster_ids(c))
        if (server_long_error_of(id)[0] != 0)
            snprintf(t->long_error, sizeof t->long_error, "%s", server_long_error_of(id));
    const bool may_fail_over =
        has_passed && t->measures_failover &&
        cluster_quorum_size(c, QUORUM_COMMIT, cluster_voters(c)) < config.nodes;
    const uint32_t first = leader_acting(c) + config.nodes - 1;
    for (uint32_t i = 0; may_fail_over && i < config.nodes; i++) {
        t->failover_us = measure_failover(&s, (node_id)(1 + (first + i) % config.nodes));
        if (t->failover_us == 0 || t->failover_us >= config.election_us_min / 2) break;
    }
    memcpy(t->decoded, c->wire.totals, sizeof t->decoded);
    simulator_free(&s);
}

static void report_no_write(const struct server_trial *t, struct verdict *verdict) {
    static struct description last;
    const struct violation *v = &t->result.violation;
    fputs("in a run without faults:\n", stderr);
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->step == 0 && !e->is_detail) output_line(stderr, "  ", e->text);
    if (t->long_error[0] != 0) output_line(stderr, "  in full, ", t->long_error);
    log_history_describe(&t->output, v, 0, &last);
    output_lines(stderr, "last output", last.log_lines);
    verdict_add(verdict, EXIT_UNREACHED, "no-write",
                "no write succeeds even without faults; check the description and the client");
}

static void check_failover(uint64_t took_us, uint64_t timeout_us, struct verdict *verdict) {
    const bool is_short = took_us < timeout_us / 2;
    if (took_us == 0 || (!is_short && took_us <= TIMEOUTS_USUAL_MAX * timeout_us)) return;
    verdict_add(verdict, EXIT_PASSED, "election-timeout",
                "replacing a leader took %s %.2f s, but election-timeout is %.3g s; faults and "
                "deadlines are scaled by that value, so correct it if it is wrong",
                is_short                               ? "at most"
                : took_us >= TIMEOUTS_MAX * timeout_us ? "over"
                                                       : "about",
                (double)took_us / 1e6, (double)timeout_us / 1e6);
}

static void report_decoded(const struct server_trial *t) {
    char counts[OUTPUT_TEXT_MAX];
    struct text text = text_begin(counts, sizeof counts);
    wire_add_counts(&text, t->decoded);
    if (text.length > 0) output_line(stderr, "decoded in a trial run: ", counts);
}

/* It is only a warning, because the seeds explain the failure, and it may be a known finding. */
static void report_problem(const struct server_trial *t, struct verdict *verdict) {
    const bool is_of_messages =
        t->result.outcome == RUN_VIOLATED && message_is_of_wire(t->result.violation.message);
    verdict_add(verdict, EXIT_PASSED, "trial",
                "a cluster of %u fails even without faults, so check %s%s: %s%s%s",
                t->campaign.request.nodes_max,
                is_of_messages ? "the decoder, and then the server"
                               : "the description and the client",
                t->measures_failover ? "" : ", or state the server's sizes with 'nodes = ...'",
                t->problem, t->long_error[0] != 0 ? "; in full, " : "", t->long_error);
}

static enum subprocess_state try_size(struct server_trial *t, const struct campaign *c,
                                      uint32_t nodes) {
    memset(t, 0, sizeof *t);
    t->campaign = *c;
    t->campaign.request.profile = PROFILE_CALM;
    t->campaign.request.nodes_min = t->campaign.request.nodes_max = nodes;
    t->measures_failover = nodes == profile_usual_nodes(&c->request);
    struct subprocess child = {.work = try_in_child,
                               .context = t,
                               .progress = &t->progress,
                               .hang_seconds = c->hang_seconds,
                               .is_quiet = true};
    return supervisor_start(&child) ? subprocess_supervise(&child) : SUBPROCESS_FAILED;
}

/* A single seed usually reproduces a finding. The largest cluster is tried too, unless the description states its
 * sizes, because a list of peers may be written for a smaller one. */
bool server_trial_run(const struct campaign *c, struct verdict *verdict,
                      struct campaign_result *result) {
    if (!node_facts(c->impl)->has_description || c->first == c->last) return true;
    struct server_trial *t = exit_if_null(shared_memory_new(sizeof *t));
    const uint32_t usual = profile_usual_nodes(&c->request), largest = c->request.nodes_max;
    enum subprocess_state state = try_size(t, c, usual);
    result->is_failed = state == SUBPROCESS_FAILED;
    result->error = os_error;
    const bool is_stuck =
        state == SUBPROCESS_DONE && t->result.outcome == RUN_STALLED && !t->has_written;
    report_decoded(t);
    if (is_stuck) report_no_write(t, verdict);
    if (state == SUBPROCESS_DONE)
        check_failover(t->failover_us, node_facts(c->impl)->election_min_us, verdict);
    if (state == SUBPROCESS_DONE && t->problem[0] == 0 && largest > usual &&
        node_facts(c->impl)->nodes_max == 0)
        state = try_size(t, c, largest);
    if (state == SUBPROCESS_DONE && t->problem[0] != 0 && !is_stuck) report_problem(t, verdict);
    shared_memory_free(t, sizeof *t);
    return !is_stuck && !result->is_failed;
}
