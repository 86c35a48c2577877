/* test_shrink.c - recorded failures become short, by few replays, and stay the same failures. */
#include "search/shrink/passes/pass_order.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "search/campaign/campaign.h"
#include "search/shrink/explain/annotate.h"
#include "search/shrink/explain/fault_summary.h"
#include "search/shrink/record/recording.h"
#include "search/shrink/shrink_driver.h"

/* The most statements, and replays, that each recorded failure may take when the shrinker goes its
 * first way; then the most statements that the best way may leave, and the most replays that any
 * may take. Smaller is better: then the number here follows. */
static const struct allowance {
    const char *mutant;
    size_t length;
    uint64_t replays;
    size_t best_length;
    uint64_t most_replays;
} budgets[] = {
    {"C01", 8, 210, 4, 210},    {"CS01", 4, 210, 4, 230},     {"E08", 15, 640, 15, 640},
    {"L02", 4, 310, 4, 480},    {"M06", 5, 240, 5, 240},      {"M09", 5, 150, 5, 220},
    {"R01", 7, 210, 7, 210},    {"R06", 5, 120, 5, 190},      {"R09", 12, 460, 12, 620},
    {"RD01", 10, 310, 10, 310}, {"RD05", 29, 1400, 29, 2600}, {"S02", 15, 420, 15, 510},
    {"T03", 5, 200, 5, 390},
};

static struct budget unlimited;
static struct simulator faulty, correct;

static void load(const char *mutant, struct scenario *out) {
    char path[300], node[40];
    snprintf(path, sizeof path, "%s/%s.scn", RECORDED, mutant);
    snprintf(node, sizeof node, "mutant:%s", mutant);
    cr_assert(scenario_load(path, out, stderr));
    /* The recordings of stale reads are shrunk to that failure, not to its earlier cause. */
    cr_assert(simulator_new(&faulty, node_find(node), CHECK_ALL & ~CHECK_OF_READ_HISTORY));
    cr_assert(simulator_new(&correct, node_find("raft"), CHECK_ALL));
}

static void reread(struct scenario *s) {
    char *text = nullptr;
    size_t size = 0;
    struct scenario_errors errors;
    FILE *file = open_memstream(&text, &size);
    scenario_print(s, file);
    fclose(file);
    scenario_free(s);
    cr_assert(scenario_parse(text, size, s, &errors), "%s\nline %u: %s", text, errors.items[0].line,
              errors.items[0].text);
    free(text);
}

static void read_lines(const char *text, struct scenario *out) {
    struct scenario_errors errors;
    cr_assert(scenario_parse(text, strlen(text), out, &errors), "%s", errors.items[0].text);
}

static struct play_result play(struct simulator *simulator, const struct scenario *s,
                               bool is_lenient) {
    static struct player player;
    struct play_options options = {.seed = setup_seed(s), .is_lenient = is_lenient};
    struct play_result result;
    scenario_play(&player, simulator, s, &options, &result);
    return result;
}

static void shrink_and_annotate(struct shrinker *k) {
    shrink_run(k);
    cr_assert(annotate_scenario(k, true));
}

/* Shrinks the failure in one way. After it was printed and read again, it fails as it says, and a
 * correct core does not. Returns its length. */
static size_t shrink_with_strategy(const struct allowance *b, int strategy) {
    static struct shrinker k;
    struct scenario s;
    load(b->mutant, &s);
    k.trials.replays = 0;
    k.options.counts_packets = strategy & 1;
    k.options.starts_forward = strategy & 2;
    cr_assert(shrink_begin(&k, &faulty, &correct, &s, nullptr, &unlimited), "%s does not fail",
              b->mutant);
    shrink_and_annotate(&k);
    s = shrink_end(&k);
    size_t length = shrink_length(&s);
    cr_expect(k.trials.replays <= (strategy == 0 ? b->replays : b->most_replays),
              "%s, way %d: %llu replays", b->mutant, strategy,
              (unsigned long long)k.trials.replays);
    reread(&s);
    struct play_result result = play(&faulty, &s, false);
    cr_expect(result.outcome == PLAY_PASSED && result.violation.is_found, "%s, way %d: %s",
              b->mutant, strategy, result.text);
    result = play(&correct, &s, true);
    cr_expect(result.outcome == PLAY_PASSED && !result.violation.is_found,
              "%s, way %d, correct core: %s", b->mutant, strategy, result.text);
    scenario_free(&s);
    simulator_free(&faulty);
    simulator_free(&correct);
    return length;
}

/* Goal: what a person reads is short, found soon, and true. */
Test(shrink, budgets) {
    constexpr int STRATEGIES = 4;
    for (size_t i = 0; i < sizeof budgets / sizeof budgets[0]; i++) {
        const struct allowance *b = &budgets[i];
        size_t least = SIZE_MAX;
        for (int strategy = 0; strategy < STRATEGIES; strategy++) {
            size_t length = shrink_with_strategy(b, strategy);
            if (length < least) least = length;
            cr_expect(strategy > 0 || length <= b->length, "%s: %zu statements", b->mutant, length);
        }
        cr_expect(least <= b->best_length, "%s: %zu statements at best", b->mutant, least);
    }
}

/* Goal: a scenario that fails nowhere is not shrunk. */
Test(shrink, needs_a_failure) {
    static struct shrinker k;
    struct scenario s;
    struct scenario_error error;
    cr_assert(simulator_new(&correct, node_find("raft"), CHECK_ALL));
    scenario_begin(&s);
    cr_assert(scenario_parse_line(&s, "cluster 3", &error));
    cr_assert(scenario_parse_line(&s, "mode manual", &error));
    cr_assert(scenario_parse_line(&s, "timeout n1", &error));
    cr_assert(!shrink_begin(&k, &correct, nullptr, &s, nullptr, &unlimited));
    s = shrink_end(&k);
    scenario_free(&s);
    simulator_free(&correct);
}

/* ---- words ---- */

static void expect_summary(const char *last_line, const char *words) {
    char text[300], summary[200];
    struct text t = text_begin(text, sizeof text), out = text_begin(summary, sizeof summary);
    struct fault_summary faults;
    struct scenario s;
    text_add(&t,
             "cluster 3\nmode manual\nset compact-after 3\nworkload rate 100/s clients 0\n"
             "timeout n1\nsettle\npropose n1 \"x=1\"\npropose n1 \"x=2\"\n%s\n",
             last_line);
    read_lines(text, &s);
    fault_summary_begin(&faults);
    correct.cluster->observer = &faults.observer;
    play(&correct, &s, false);
    correct.cluster->observer = nullptr;
    fault_summary_end(&faults, correct.cluster);
    fault_summary_describe(faults.seen, true, &out);
    cr_expect_str_eq(summary, words, "%s: %s", last_line, summary);
    scenario_free(&s);
}

/* Goal: the words name what has happened, whether a line says so or not. */
Test(shrink, summary_names_the_faults_that_happened) {
    cr_assert(simulator_new(&correct, node_find("raft"), CHECK_ALL));
    expect_summary("deliver n1 -> n2", "Faults in this scenario: none.");
    expect_summary("deliver n1 -> n2 nth 2", "Faults in this scenario: reordering.");
    expect_summary("drop n1 -> n2 nth 2", "Faults in this scenario: packet loss.");
    expect_summary("isolate n3\nheal\nsettle", "Faults in this scenario: none.");
    expect_summary("isolate n3\nsettle", "Faults in this scenario: partitions.");
    expect_summary("crash n2 before save", "Faults in this scenario: none.");
    expect_summary("crash n2 before save\nsettle", "Faults in this scenario: crashes.");
    expect_summary("settle\ncalm", "Faults in this scenario: snapshots.");
    expect_summary("settle\ncalm handover n2",
                   "Faults in this scenario: leadership transfers, snapshots.");
    expect_summary("transfer n2 -> n1", "Faults in this scenario: none.");
    simulator_free(&correct);
}

/* ---- faulty nodes ---- */

static const struct node_impl *raft;

/* A correct node with another step, as if it came from a library. */
static struct node_impl faulty_node(void (*step)(void *, const struct node_event *,
                                                 struct node_effects *)) {
    raft = node_find("raft");
    struct node_impl impl = *raft;
    impl.step = step;
    impl.is_strict = true;
    node_facts_fill(&impl, (struct node_facts){.has_library = true});
    return impl;
}

/* A follower with one or two entries is mute, so that its leader cannot commit. A candidate with
 * more entries is mute, too, so that nobody can win an election. */
static void step_mute(void *node, const struct node_event *event, struct node_effects *out) {
    constexpr int MANY = 3;
    struct node_view v;
    raft->step(node, event, out);
    raft->view(node, &v);
    bool is_mute = v.role == NODE_FOLLOWER ? v.last > 0 && v.last < MANY
                                           : v.role != NODE_LEADER && v.last >= MANY;
    if (is_mute) out->packet_count = 0;
}

/* Goal: a stall stays the same stall, though a shorter one is near. Method: nobody can be elected
 * in the end; without the commands, there would be a leader that cannot commit. */
Test(shrink, stall_keeps_its_reason) {
    static struct shrinker k;
    struct scenario s;
    struct node_impl mute = faulty_node(step_mute);
    cr_assert(simulator_new(&faulty, &mute, CHECK_ALL));
    read_lines("cluster 3\nmode manual\ntimeout n1\nsettle\npropose n1 \"x=1\"\n"
               "propose n1 \"x=2\"\nsettle\nheartbeat n1\nsettle\ncrash n1\ncalm\n",
               &s);
    cr_assert(shrink_begin(&k, &faulty, nullptr, &s, nullptr, &unlimited));
    shrink_and_annotate(&k);
    s = shrink_end(&k);
    struct play_result result = play(&faulty, &s, true);
    cr_assert(result.violation.is_found && result.violation.check == CHECK_PROGRESS);
    cr_assert(strstr(result.violation.text, "no leader") != nullptr, "%s", result.violation.text);
    cr_assert(shrink_length(&s) < 9, "%zu", shrink_length(&s));
    scenario_free(&s);
    simulator_free(&faulty);
}

static struct signature progress_failure(const char *name, uint32_t waits, const char *sentence) {
    struct signature f = {.is_found = true, .check = CHECK_PROGRESS, .waits = waits};
    snprintf(f.name, sizeof f.name, "%s", name);
    snprintf(f.sentence, sizeof f.sentence, "%s", sentence);
    return f;
}

/* Goal: a shrunk stall may wait for fewer kinds of things than the original, but for no other kind. */
Test(shrink, stall_is_not_exchanged) {
    constexpr int COMMIT = 1;
    constexpr int ENTRIES = 2;
    constexpr int RESTART = 4;
    struct signature run = progress_failure("stall", COMMIT | ENTRIES, "n2 is behind"),
                     less = progress_failure("stall", ENTRIES, "n1 is behind"),
                     other = progress_failure("stall", ENTRIES | RESTART, "n1 is behind");
    cr_expect(signature_matches(&less, &run));
    cr_expect(!signature_matches(&other, &run));
}

/* Goal: a slow leader (check_catch_up.c) is the same failure on any nodes, and differs from a stall. */
Test(shrink, slow_leader_is_no_stall) {
    struct signature run = progress_failure("slow", 0, "n5 sends n2 no more"),
                     again = progress_failure("slow", 0, "n1 sends n3 no more"),
                     stall = progress_failure("stall", 0, "n5 sends n2 no more");
    cr_expect(signature_matches(&again, &run));
    cr_expect(!signature_matches(&stall, &run));
}

/* Goal: a stall that depends on the timers at the end of the faults can be shrunk. Method: many
 * stalls, of which some reach their goals if their liveness phase is played with other timers. */
Test(shrink, stall_that_needs_its_timers) {
    constexpr int STALLS = 8;
    constexpr int SEEDS_MAX = 20000;
    static struct shrinker k;
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = 3,
                                      .nodes_max = 5,
                                      .steps = 1000,
                                      .log_max = node_find("mutant:L03")->log_max};
    cr_assert(simulator_new(&faulty, node_find("mutant:L03"), CHECK_ALL));
    for (uint64_t seed = 1, stalls = 0; stalls < STALLS; seed++) {
        struct cluster_config config;
        struct choice_probabilities probabilities;
        struct choices choices;
        struct recording r;
        cr_assert_leq(seed, SEEDS_MAX);
        profile_draw(&request, seed, &config, &probabilities);
        choices_random(&choices, seed, &probabilities, nullptr);
        recording_of_run(&faulty, &config, &choices, "A run", &r);
        if (r.failure.is_found && r.failure.check == CHECK_PROGRESS) {
            stalls++;
            cr_assert(shrink_begin(&k, &faulty, nullptr, &r.scenario, &r.failure, &unlimited));
            r.scenario = shrink_end(&k);
        }
        scenario_free(&r.scenario);
    }
    simulator_free(&faulty);
}

/* Goal: numbers that were drawn become round, and the liveness phase asks for no more than the failure
 * needs. */
Test(shrink, plain_numbers_and_a_plain_liveness_phase) {
    static struct shrinker k;
    struct scenario s;
    char *text = nullptr;
    size_t size = 0;
    cr_assert(simulator_new(&faulty, node_find("mutant:D01"), CHECK_ALL));
    read_lines(
        "cluster 3\nmode manual\nset check-quorum on\nset compact-after 37\n"
        "workload rate 185/s clients 3\ntimeout n1\nsettle\noutside n1 hung\ncalm handover n2\n",
        &s);
    cr_assert(shrink_begin(&k, &faulty, nullptr, &s, nullptr, &unlimited));
    shrink_and_annotate(&k);
    s = shrink_end(&k);
    FILE *file = open_memstream(&text, &size);
    scenario_print(&s, file);
    fclose(file);
    cr_expect(strstr(text, "rate 100/s") != nullptr &&
                  strstr(text, "\nliveness  # includes steps ") != nullptr,
              "%s", text);
    free(text);
    scenario_free(&s);
    simulator_free(&faulty);
}

/* After a second, a proposal leads to more packets than there can be. */
static void step_late(void *node, const struct node_event *event, struct node_effects *out) {
    constexpr int SECOND_US = 1000000;
    raft->step(node, event, out);
    if (event->type == NODE_PROPOSE && event->now_us > SECOND_US) out->packet_count = UINT32_MAX;
}

static void record_seed(uint64_t seed, struct recording *out) {
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = 3,
                                      .nodes_max = 3,
                                      .steps = 1000,
                                      .log_max = faulty.cluster->impl->log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    profile_draw(&request, seed, &config, &probabilities);
    choices_random(&choices, seed, &probabilities, nullptr);
    recording_of_run(&faulty, &config, &choices, "A run", out);
}

static void ignore_progress(void *context, const struct shrink_result *result) {
    (void)context;
    (void)result;
}

/* Shrinks the scenario in a process of its own, and frees it. The caller frees the result. */
static struct shrink_result shrink_with_driver(const char *node, struct scenario *s) {
    struct shrink_result result;
    struct shrink_input input = {.impl = node_find(node),
                                 .reference = node_find("raft"),
                                 .enabled = CHECK_ALL,
                                 .scenario = s,
                                 .seed = 1};
    cr_assert(shrink_driver_run(&input, ignore_progress, nullptr, &result));
    cr_assert(result.text != nullptr && !result.has_died && !result.is_cut_short);
    scenario_free(s);
    return result;
}

/* Goal: the shortest result of all strategies is kept. It has three voters, since different bugs look
 * alike with two. Method: a wrong quorum, whose first strategy ends at a longer scenario. */
Test(shrink, run_tries_all_strategies) {
    struct scenario s;
    cr_assert(scenario_load(RECORDED "/C01.scn", &s, stderr));
    struct shrink_result r = shrink_with_driver("mutant:C01", &s);
    cr_expect_eq(r.state->length, 4, "%zu statements", r.state->length);
    cr_expect(strstr(r.text, "cluster 3\n") != nullptr, "%s", r.text);
    shrink_result_free(&r);
}

/* The leader of this mutant commits nothing once it has removed the other two voters. */
static struct shrink_result shrink_sole_leader(const char *pre_vote) {
    char text[256];
    snprintf(text, sizeof text,
             "cluster 3\nmode manual\nset pre-vote %s\ntimeout n1\nsettle\n"
             "reconfigure {n1 n2} via n1\nsettle\nreconfigure {n1} via n1\nsettle\n"
             "propose n1 \"x=1\"\nliveness within 20s\n",
             pre_vote);
    struct scenario s;
    struct scenario_errors errors;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors));
    return shrink_with_driver("mutant:C10", &s);
}

/* Goal: a scenario has fewer than three voters if that makes it much shorter. */
Test(shrink, one_voter_is_enough_if_that_is_much_shorter) {
    struct shrink_result r = shrink_sole_leader("on");
    cr_expect(strstr(r.text, "cluster 1\n") != nullptr, "%s", r.text);
    shrink_result_free(&r);
}

/* Goal: a scenario keeps its variant, so that it fits the known entry of its finding. Method: without
 * pre-vote, the removed nodes keep deposing the leader, which a cluster of one cannot show. */
Test(shrink, the_variant_of_a_signature_stays) {
    struct shrink_result r = shrink_sole_leader("off");
    cr_expect_str_eq(r.failure->name, "progress/not-converged/replication@leaders-deposed");
    shrink_result_free(&r);
}

/* Goal: a scenario has a power loss only if the failure needs one. Method: a tear that hits no write. */
Test(shrink, a_power_loss_that_loses_nothing_becomes_a_kill) {
    static const char text[] = "cluster 3\nspare n4\nmode manual\nset reserve 1\nset disk files\n"
                               "tear n4 write 1 sector 2\ninterrupt n4 write 2 power-loss\n";
    struct scenario s;
    struct scenario_errors errors;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors));
    struct shrink_result r = shrink_with_driver("mutant:ST14", &s);
    cr_expect(strstr(r.text, "interrupt n4 write 2 kill") != nullptr, "%s", r.text);
    cr_expect(strstr(r.text, "Faults in this scenario: crashes.") != nullptr, "%s", r.text);
    cr_expect_eq(r.state->length, 1);
    shrink_result_free(&r);
}

/* Goal: a failure that needs its time can be shrunk, and keeps only the times that it needs. */
Test(shrink, keeps_the_time_that_matters) {
    static struct shrinker k;
    struct node_impl late = faulty_node(step_late);
    struct recording r;
    size_t times = 0;
    cr_assert(simulator_new(&faulty, &late, CHECK_ALL));
    record_seed(1, &r);
    cr_assert(r.failure.is_found && r.failure.check == CHECK_CONTRACT);
    cr_assert(shrink_begin(&k, &faulty, nullptr, &r.scenario, &r.failure, &unlimited));
    shrink_and_annotate(&k);
    struct scenario s = shrink_end(&k);
    for (size_t i = 0; i < s.statement_count; i++) times += s.statements[i].clause == CLAUSE_AT;
    cr_assert(times == 1 && shrink_length(&s) == 1, "%zu of %zu", times, shrink_length(&s));
    scenario_free(&s);
    simulator_free(&faulty);
}

/* A leader with many entries dies when it is asked for one more. */
static void step_deadly(void *node, const struct node_event *event, struct node_effects *out) {
    constexpr int MANY = 5;
    struct node_view v;
    raft->view(node, &v);
    if (event->type == NODE_PROPOSE && v.role == NODE_LEADER && v.last >= MANY) raise(SIGSEGV);
    raft->step(node, event, out);
}

/* Goal: a death is recorded with the action that led to it, and shrunk. Method: the leader needs a
 * no-op and four commands before the one that kills it. */
Test(shrink, death_of_a_node) {
    static struct shrinker k;
    struct node_impl deadly = faulty_node(step_deadly);
    struct recording r;
    cr_assert(simulator_new(&faulty, &deadly, CHECK_ALL));
    record_seed(1, &r);
    cr_assert(r.failure.is_found && r.failure.signal_number == SIGSEGV);
    cr_assert(scenario_find(&r.scenario, FORM_DEATH) != nullptr);
    cr_assert(shrink_begin(&k, &faulty, nullptr, &r.scenario, &r.failure, &unlimited));
    shrink_and_annotate(&k);
    struct scenario s = shrink_end(&k);
    reread(&s);
    cr_assert(scenario_find(&s, FORM_DEATH) != nullptr);
    cr_assert(shrink_length(&s) <= 8, "%zu", shrink_length(&s));
    scenario_free(&s);
    simulator_free(&faulty);
}

/* A death leaves a lock behind, and from then on every call dies of it. The same for a node that
 * ends its process as if all was well. */
static bool is_inside, ends_process;

static void step_fatal(void *node, const struct node_event *event, struct node_effects *out) {
    constexpr int MANY = 5;
    struct node_view v;
    if (is_inside) abort();
    is_inside = true;
    raft->view(node, &v);
    bool is_deadly = event->type == NODE_PROPOSE && v.role == NODE_LEADER && v.last >= MANY;
    if (is_deadly && ends_process) exit(0);
    if (is_deadly) abort();
    raft->step(node, event, out);
    is_inside = false;
}

/* Goal: a death that ends its process is shrunk to what leads to it. Method: the leader needs a
 * no-op and four commands before the one that kills it, as above. */
Test(shrink, death_that_ends_the_process) {
    static struct shrinker k;
    struct node_impl fatal = faulty_node(step_fatal);
    for (int i = 0; i < 2; i++) {
        struct recording r;
        ends_process = i == 1;
        cr_assert(simulator_new(&faulty, &fatal, CHECK_ALL));
        record_seed(1, &r);
        cr_assert(r.failure.is_found && r.failure.signal_number != 0);
        cr_assert(scenario_find(&r.scenario, FORM_DEATH) != nullptr);
        cr_assert(shrink_begin(&k, &faulty, nullptr, &r.scenario, &r.failure, &unlimited));
        shrink_and_annotate(&k);
        struct scenario s = shrink_end(&k);
        cr_assert(scenario_find(&s, FORM_DEATH) != nullptr);
        cr_assert(shrink_length(&s) >= 6 && shrink_length(&s) <= 8, "%zu", shrink_length(&s));
        scenario_free(&s);
        simulator_free(&faulty);
    }
}

/* Goal: what is shrunk is the failure of the run, and no other one. */
Test(shrink, needs_the_same_failure) {
    static struct shrinker k;
    struct scenario s;
    struct signature other = {.is_found = true, .check = CHECK_ELECTION_SAFETY};
    load("C01", &s);
    cr_assert(!shrink_begin(&k, &faulty, nullptr, &s, &other, &unlimited) && k.failure.is_found);
    s = shrink_end(&k);
    scenario_free(&s);
    simulator_free(&faulty);
    simulator_free(&correct);
}
