/* histories.c - `histories NODE SEEDS` prints what the clients have seen in each seed, for judge/main.go.
 *
 * Each seed runs at level 0 and without checks, so that its history is complete. It then runs again with the checks
 * of outcomes, and without any early warning. Each line has a word and three numbers:
 *
 *     begin
 *     write COMMAND, read READ         a request
 *     ok COMMAND, refused COMMAND      a reply
 *     value READ STATE                 a reply with the state of the serving node
 *     step COMMAND BEFORE AFTER        what the command makes of a state
 *     end SEED STATE PASSED            the newest state, and raftsim's verdict; only if the cluster has converged */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "node/catalog/nodes.h"
#include "search/campaign/campaign_parameters.h"

static uint64_t states[NODE_MAX + 1];
static uint64_t newest_index, newest_state;

static void print(const char *word, uint64_t first, uint64_t second, uint64_t third) {
    printf("%s %" PRIu64 " %" PRIu64 " %" PRIu64 "\n", word, first, second, third);
}

static bool is_executed(const struct fact *f) {
    return f->u.applied.entry.type == NODE_COMMAND && f->u.applied.verdict == NODE_EXECUTED;
}

static void print_fact(const struct cluster *c, const struct fact *f) {
    uint64_t *state = &states[f->node];
    if (f->type == FACT_START) *state = 0;
    if (f->type == FACT_RESTORE) *state = f->u.restore.snapshot.state;
    if (f->type == FACT_STEP && c->record.command != 0) print("write", c->record.command, 0, 0);
    if (f->type == FACT_READ) print("read", f->u.read.handle, 0, 0);
    if (f->type == FACT_SERVE) print("value", f->u.read.handle, *state, 0);
    if (f->type == FACT_ANSWER && is_executed(f)) print("ok", f->u.applied.entry.command, 0, 0);
    if (f->type == FACT_REFUSE && f->u.refusal.is_definite)
        print("refused", f->u.refusal.operation, 0, 0);
    if (f->type != FACT_APPLY || !is_executed(f)) return;
    const uint64_t after = hash_apply(*state, 0, f->u.applied.entry.command);
    print("step", f->u.applied.entry.command, *state, after);
    *state = after;
    if (f->u.applied.index < newest_index) return;
    newest_index = f->u.applied.index;
    newest_state = after;
}

static void observe(struct observer *self, const struct cluster *c,
                    const struct performed *performed) {
    (void)self;
    for (uint32_t i = 0; i < performed->fact_count; i++) print_fact(c, &performed->facts[i]);
}

static bool passes(struct simulator *s, const struct campaign *campaign, uint64_t seed) {
    static struct run_result result;
    struct cluster_config config;
    struct choices choices;
    campaign_draw(campaign, seed, NULL, &config, &choices);
    run_execute(s, &config, &choices, &result);
    return result.outcome == RUN_PASSED;
}

static void print_seed(struct simulator *s, const struct campaign *campaign, uint64_t seed) {
    static struct observer observer = {.observe = observe};
    s->enabled = check_bit(CHECK_CONTRACT) | check_bit(CHECK_PANIC) | check_bit(CHECK_PROGRESS);
    s->cluster->observer = &observer;
    if (!passes(s, campaign, seed)) return;
    s->enabled = CHECK_OF_CLIENTS;
    s->cluster->observer = NULL;
    print("end", seed, newest_state, passes(s, campaign, seed));
}

/* A mutant may fail an assertion. */
static void print_seed_in_child(struct simulator *s, const struct campaign *campaign,
                                uint64_t seed) {
    print("begin", 0, 0, 0);
    if (fork() == 0) {
        print_seed(s, campaign, seed);
        _exit(0);
    }
    if (wait(NULL) < 0) exit(1);
}

int main(int argc, char **argv) {
    static struct campaign campaign = {.request = PROFILE_REQUEST_DEFAULT, .override_count = 1};
    static struct node_problem problem;
    struct simulator s;
    const struct node_impl *impl = argc == 3 ? node_open_argument(argv[1], &problem) : NULL;
    if (impl == NULL || !simulator_new(&s, impl, 0)) return 2;
    setlinebuf(stdout);
    campaign.overrides[0] = (struct campaign_override){config_find("observe"), OBSERVE_CALLS};
    campaign_set_node(&campaign, impl);
    for (uint64_t seed = 1; seed <= strtoull(argv[2], NULL, 10); seed++)
        print_seed_in_child(&s, &campaign, seed);
    simulator_free(&s);
    return 0;
}
