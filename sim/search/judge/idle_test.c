/* idle_test.c - writes a scenario for the node, plays it, and saves it if it fails. */
#include "idle_test.h"

#include <assert.h>
#include <limits.h>

#include "base/common/store.h"
#include "run/scenario/scenario_parse.h"
#include "search/campaign/job.h"
#include "search/campaign/known.h"
#include "search/triage/repro_command.h"

constexpr int USUAL_NODES = 3;
constexpr int TEXT_SIZE = 4096;

/* ---- the scenario ---- */

static uint32_t choose_size(const struct campaign *c) {
    const struct node_facts *f = node_facts(c->impl);
    uint32_t nodes = c->request.nodes_max < USUAL_NODES ? c->request.nodes_max : USUAL_NODES;
    if (nodes < c->request.nodes_min) nodes = c->request.nodes_min;
    if (nodes < f->nodes_min) nodes = f->nodes_min;
    return f->nodes_max != 0 && nodes > f->nodes_max ? f->nodes_max : nodes;
}

/* The other rules have their own tests, and would only end this one early. */
static void add_head(const struct campaign *c, struct text *t) {
    text_add(t, "title \"Nothing grows in an idle cluster\"\ncluster %u\n", choose_size(c));
    text_add(t, "workload rate 20/s clients 1\ncheck panic\n");
    if (node_has(c->impl, HOST_PRE_VOTE) && !campaign_turns_off(c, "pre-vote"))
        text_add(t, "set pre-vote on\n");
    if (node_has(c->impl, HOST_CHECK_QUORUM) && !campaign_turns_off(c, "check-quorum"))
        text_add(t, "set check-quorum on\n");
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        text_add(t, "set option %s %u\n", c->option_overrides.items[i].name,
                 c->option_overrides.items[i].value);
}

/* A leak may begin only when a leader is deposed, a connection is replaced, or a snapshot is sent. */
static void add_faults(const struct node_impl *impl, struct text *t) {
    text_add(t,
             "let old = leader\nlet away = follower\nisolate old\nrun 1200ms\nheal\nrun 600ms\n");
    text_add(t, "%s away\nrun 600ms\n", node_may_crash(impl) ? "crash" : "isolate");
    if (node_facts(impl)->compacts_on_request) text_add(t, "snapshot all\nrun 150ms\n");
    text_add(t, "%s\nrun 1200ms\n", node_may_crash(impl) ? "restart away" : "heal");
}

/* The periods have up to 1,024 election timeouts, or 256 if events are costly. */
static void write_scenario(const struct campaign *c, uint32_t start_s, struct text *t) {
    constexpr int CHEAP_EVENT_US = 20;
    const bool is_cheap = node_facts(c->impl)->event_cost_us <= CHEAP_EVENT_US;
    const char *idle = is_cheap ? "expect no growth within 160s" : "expect no growth within 40s";
    const bool has_faults = choose_size(c) >= USUAL_NODES;
    add_head(c, t);
    text_add(t, "\nrun %us\n", start_s);
    if (has_faults) add_faults(c->impl, t);
    text_add(t, "%s\n", idle);
    if (!has_faults) return;
    text_add(t, "\nisolate away\nrun 300ms\n%s\n", idle);
    if (node_may_crash(c->impl))
        text_add(t, "\nheal\nrun 900ms\ncrash away\nrun 300ms\n%s\n", idle);
}

/* Returns false after Ctrl-C, or with os_error set. */
static bool play(const struct common_options *o, uint32_t start_s, char text[TEXT_SIZE],
                 struct job_result *out) {
    struct scenario scenario;
    struct scenario_errors errors;
    struct text t = text_begin(text, TEXT_SIZE);
    write_scenario(&o->campaign, start_s, &t);
    const bool is_valid = !t.is_cut && scenario_parse(text, t.length, &scenario, &errors);
    assert(is_valid);
    struct job job = job_of_scenario(&scenario, o->campaign.impl);
    job.enabled = o->campaign.enabled;
    job.observe = o->observe;
    job.ignored = &o->campaign.ignored;
    job.known = o->campaign.known;
    job.named = o->campaign.named;
    job.hang_seconds = o->campaign.hang_seconds;
    const bool is_done = job_run(&job, out);
    scenario_free(&scenario);
    return is_done;
}

/* ---- its result ---- */

/* The cluster had no leader yet, or has had a fault within its setup phase. */
static bool has_begun_early(const struct job_result *r) {
    return r->play.broken != 0 || (!r->has_died && r->play.outcome == PLAY_IMPOSSIBLE);
}

static void add_replay(const struct common_options *o, const char *text, struct text *t) {
    char path[PATH_MAX];
    struct store_error error;
    snprintf(path, sizeof path, "%s/idle-cluster", o->out_dir);
    if (!store_scenario(path, text, &error)) {
        text_add(t, "its scenario was not saved: %s", error.text);
        return;
    }
    text_add(t, "replay it: ");
    text_add_quoted(t, o->program);
    text_add(t, " replay ");
    text_add_quoted(t, path);
    repro_add_node(o->campaign.impl, t);
    repro_add_relaxations(o, &o->campaign.ignored, t);
}

static void report_failure(const struct common_options *o, const char *text,
                           const struct job_result *r, struct verdict *v) {
    char again[OUTPUT_COMMAND_MAX], signature[OUTCOME_SIGNATURE_MAX];
    struct text t = text_begin(again, sizeof again);
    add_replay(o, text, &t);
    if (r->has_finding) {
        outcome_signature(&r->outcome, signature);
        verdict_add(v, exit_code_of(&r->outcome), "own-failure",
                    "the node fails with %s in the test of an idle cluster; %s", signature, again);
    } else if (r->play.outcome == PLAY_UNMET) {
        verdict_add(v, EXIT_PASSED, "growth", "an idle cluster keeps growing: %s; %s", r->play.text,
                    again);
    } else {
        verdict_add(v, EXIT_PASSED, "growth", "the test of an idle cluster is undecided: %s; %s",
                    r->play.text, again);
    }
}

bool idle_test_run(const struct common_options *o, struct verdict *v) {
    constexpr int START_S_MIN = 2;
    constexpr int START_S_MAX = 18;
    static struct job_result r;
    char text[TEXT_SIZE];
    for (uint32_t start_s = START_S_MIN; start_s <= START_S_MAX; start_s *= 3) {
        if (!play(o, start_s, text, &r)) return false;
        if (!has_begun_early(&r)) break;
    }
    if (has_begun_early(&r))
        verdict_note(v, "growth in an idle cluster was not measured, because the test could not "
                        "be set up");
    else if (r.has_finding && known_find(o->campaign.known, &r.outcome) != nullptr)
        verdict_note(v, "a known finding has ended the test of an idle cluster");
    else if (r.has_failed) report_failure(o, text, &r, v);
    return true;
}
