/* test_checkpoint.c - a cluster and its checks come back from their bytes, and go on as before;
 * equal states have equal bytes; bytes that are no checkpoint are refused. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check/rules/stepped/check_checkpoint.h"
#include "cluster/engine/engine.h"
#include "cluster/liveness/goal.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/seed/run.h"

constexpr int SIZE_MAX_BYTES = 4 << 20;

/* The bytes of a cluster and of its checks. */
struct image {
    size_t cluster_size, checks_size;
    unsigned char data[SIZE_MAX_BYTES];
};

static struct image one, two;
static struct simulator saved, loaded;

static void open_simulators(const struct node_impl *impl) {
    /* A checkpoint does not say which signs of life and round trips there were: see shadow.h. */
    const check_set checks = CHECK_ALL & ~check_bit(CHECK_CONTACT) &
                             ~check_bit(CHECK_CHECK_QUORUM) & ~CHECK_OF_READ_HISTORY;
    cr_assert(simulator_new(&saved, impl, checks));
    cr_assert(simulator_new(&loaded, impl, checks));
}

static void close_simulators(void) {
    simulator_free(&saved);
    simulator_free(&loaded);
}

static void save_image(const struct simulator *s, enum checkpoint_detail detail,
                       struct image *out) {
    struct bytes_writer w = bytes_begin(out->data, sizeof out->data);
    cluster_save(s->cluster, detail, &w);
    out->cluster_size = w.size;
    checks_save(s->checks, s->cluster, detail, &w);
    out->checks_size = w.size - out->cluster_size;
    cr_assert(!w.is_full);
}

static bool load_image(struct simulator *s, const struct cluster_config *config,
                       struct choices *choices, const struct image *image) {
    struct bytes_reader r = bytes_open(image->data, image->cluster_size + image->checks_size);
    if (!cluster_load(s->cluster, config, choices, &r)) return false;
    return checks_load(s->checks, s->enabled, s->cluster, &r) && r.position == r.size;
}

static const char *compare_images(const struct image *a, const struct image *b) {
    if (a->cluster_size != b->cluster_size) return "size of the cluster";
    if (memcmp(a->data, b->data, a->cluster_size) != 0) return "bytes of the cluster";
    if (a->checks_size != b->checks_size) return "size of the checks";
    if (memcmp(a->data + a->cluster_size, b->data + a->cluster_size, a->checks_size) != 0)
        return "bytes of the checks";
    return nullptr;
}

/* ---- a run goes on ---- */

static bool has_ended(const struct simulator *s) {
    return checks_violation(s->checks) != nullptr || checks_undecided(s->checks) != nullptr ||
           s->cluster->goal.stage == GOAL_REACHED;
}

static void advance(struct simulator *s) {
    struct cluster *c = s->cluster;
    if (!c->is_liveness_phase && c->steps >= c->config.steps) {
        cluster_begin_liveness(c);
        goal_advance(c);
        return;
    }
    checks_observe(s->checks, c, cluster_step(c));
    if (c->is_liveness_phase && !has_ended(s)) goal_advance(c);
}

/* False: the run has ended before that event. */
static bool run_to(struct simulator *s, const struct cluster_config *config,
                   struct choices *choices, uint64_t event) {
    checks_reset(s->checks, s->enabled, config);
    checks_observe(s->checks, s->cluster, cluster_reset(s->cluster, config, choices));
    while (!has_ended(s) && s->cluster->events < event) advance(s);
    return !has_ended(s);
}

/* A checkpoint has no history, so a message may say less about earlier events, in its optional parts
 * and in its text fields. */
static void compare_violations(const struct violation *a, const struct violation *b,
                               const char *what) {
#define NUMERIC(name) false,
#define TEXT(name) true,
    static const bool is_text[] = {VIOLATION_FIELDS(NUMERIC, NUMERIC, TEXT)};
    bool is_same = a->message == b->message && a->step == b->step;
    for (const struct violation_field *f = a->fields; f < a->fields + a->field_count; f++)
        for (const struct violation_field *g = b->fields; g < b->fields + b->field_count; g++)
            if (f->name == g->name && !is_text[f->name] && f->value != g->value) is_same = false;
    cr_assert(is_same, "%s: %s, or %s", what, a->text, b->text);
}

/* The limit of a stall counts from where a run has resumed (run.h), so the same stall may end later. */
static void compare_results(const struct run_result *a, const struct run_result *b,
                            bool is_in_liveness_phase, const char *what) {
    cr_assert_eq(a->outcome, b->outcome, "%s: outcome", what);
    if (is_in_liveness_phase && a->outcome == RUN_STALLED && b->steps > a->steps) {
        cr_assert_eq(a->violation.message, b->violation.message, "%s: message", what);
        return;
    }
    compare_violations(&a->violation, &b->violation, what);
    cr_assert_str_eq(a->reason, b->reason, "%s", what);
    cr_assert_eq(a->steps, b->steps, "%s: steps", what);
    cr_assert_eq(a->events, b->events, "%s: events", what);
    cr_assert_eq(a->digest, b->digest, "%s: digest", what);
}

/* The count of late heartbeats is not in checkpoints, so a loaded run begins it anew. Its rule is part
 * of the check `progress`, and cannot be turned off by itself. */
static bool has_counted_heartbeats(const struct run_result *r) {
    return r->outcome == RUN_STALLED && r->violation.message == MESSAGE_REPLICATION_IDLE;
}

struct tally {
    uint32_t runs, liveness, found;
};

/* Saves the run of the seed at a random event, and goes on with the saved and the loaded one. */
static void check_seed(enum profile profile, uint64_t seed, uint32_t nodes_max, struct tally *t) {
    const struct node_impl *impl = saved.cluster->impl;
    struct profile_request request = {.profile = profile,
                                      .nodes_min = 1,
                                      .nodes_max = nodes_max,
                                      .steps = 400,
                                      .log_max = impl->log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    struct run_result whole, rest, again;
    char what[100];
    snprintf(what, sizeof what, "%s, %s, seed %u", impl->name, profile_table[profile].name,
             (unsigned)seed);
    profile_draw(&request, seed, &config, &probabilities);
    probabilities.by_label[CHOICE_ADVERSARY] = CHOICE_NEVER; /* It has no checkpoints. */
    /* A mutant of the log format leaves traces in the sectors, which loading would remove. */
    if (impl->supports & NODE_IS_MUTANT) config.disk = DISK_RECORDS;
    /* Loading writes sectors anew (checkpoint.h), so their faults would hit other data. */
    if (config.disk != DISK_RECORDS)
        probabilities.by_label[CHOICE_CORRUPT] = probabilities.by_label[CHOICE_INTERRUPT_SAVE] =
            probabilities.by_label[CHOICE_INTERRUPT] = probabilities.phase_count = 0;
    choices_random(&choices, seed, &probabilities, nullptr);
    run_execute(&saved, &config, &choices, &whole);
    uint64_t random = seed;
    choices_random(&choices, seed, &probabilities, nullptr);
    if (!run_to(&saved, &config, &choices, random_below(&random, (uint32_t)whole.events))) return;
    t->runs++;
    bool is_in_liveness_phase = saved.cluster->is_liveness_phase;
    t->liveness += is_in_liveness_phase;
    t->found += whole.outcome != RUN_PASSED;
    struct choices copy = choices;
    save_image(&saved, CHECKPOINT_EXACT, &one);
    run_resume(&saved, &rest);
    compare_results(&whole, &rest, is_in_liveness_phase, what);
    cr_assert(load_image(&loaded, &config, &copy, &one), "%s", what);
    save_image(&loaded, CHECKPOINT_EXACT, &two);
    const char *difference = compare_images(&one, &two);
    cr_assert_null(difference, "%s: %s", what, difference);
    run_resume(&loaded, &again);
    if (is_in_liveness_phase && has_counted_heartbeats(&whole)) return;
    compare_results(&whole, &again, is_in_liveness_phase, what);
}

/* Goal: a loaded run ends as the saved one. Method: seeds of every profile, stopped at a random
 * event of both phases; the memory into which they are loaded is fresh, or that of runs before. */
Test(checkpoint, goes_on_as_before, .timeout = 280) {
    struct tally t = {0};
    for (int profile = 0; profile < PROFILE_COUNT; profile++) {
        open_simulators(&node_raft);
        for (uint64_t seed = 1; seed <= 150; seed++)
            check_seed((enum profile)profile, seed, seed % 25 == 0 ? 31 : 7, &t);
        close_simulators();
    }
    cr_assert(t.runs >= 700, "%u", t.runs);
    cr_assert(t.liveness >= 50, "%u", t.liveness);
}

/* Goal: the same for nodes with bugs, until a check fires: they break the rules of the core that
 * make fields superfluous. R17 is left out: it goes by what a leader knew in an earlier term, which the
 * bytes of a node that does not lead leave out. So are nodes on sectors, which are written anew. */
Test(slow, checkpoints_of_the_mutants, .timeout = 280) {
    struct tally t = {0};
    for (size_t i = 0; i < mutant_count; i++) {
        const char *name = mutant_table[i].stepped_name;
        if (name == nullptr || strcmp(name, "mutant:R17") == 0) continue;
        const struct node_impl *mutant = node_find(name);
        if (mutant->supports & NODE_NEEDS_SECTORS) continue;
        open_simulators(mutant);
        for (uint64_t seed = 1; seed <= 60; seed++) check_seed(PROFILE_SWARM, seed, 7, &t);
        close_simulators();
    }
    cr_assert(t.found >= 20, "%u", t.found);
}

/* Goal: the same while nodes change their builds and options, also where no node has run yet. */
Test(checkpoint, of_upgrades) {
    struct tally t = {0};
    struct node_problem problem;
    const struct node_impl *impl = node_open("raft->raft", &problem);
    for (uint64_t seed = 1; seed <= 150; seed++) {
        open_simulators(impl);
        check_seed(PROFILE_MIXED, seed, 7, &t);
        close_simulators();
    }
    cr_assert(t.runs >= 100, "%u", t.runs);
}

Test(checkpoint, only_of_flat_nodes) {
    struct cluster *c = cluster_new(&node_naive);
    cr_assert(!cluster_has_checkpoints(c));
    cluster_free(c);
}

/* ---- equal states ---- */

static const struct cluster_config small = {
    .nodes = 4,
    .batch_max = 4,
    .compact_after = 8,
    .latency_us_max = 10,
    .sync_us_max = 10,
    .election_us_min = 1000,
    .election_us_max = 2000,
    .heartbeat_us = 100,
    .client_us = 1000,
    .fault_us = 1000,
    .down_us_max = 1,
    .pause_us_max = 1,
    .window = 8,
    .chunk = 10,
    .snapshot = 25,
    .retry_us = 1000,
    .check_quorum = CONFIG_OPTION_ALL,
};

static void begin_manual(struct simulator *s, const struct cluster_config *config) {
    cr_assert_null(config_problem(config), "%s", config_problem(config));
    checks_reset(s->checks, s->enabled, config);
    checks_observe(s->checks, s->cluster, cluster_reset_manual(s->cluster, config));
}

static bool perform(struct simulator *s, const struct action *action) {
    if (cluster_perform(s->cluster, action) != ACTION_OK) return false;
    checks_observe(s->checks, s->cluster, &s->cluster->record);
    cr_assert_null(checks_violation(s->checks), "%s", checks_violation(s->checks)->text);
    cr_assert_null(checks_undecided(s->checks));
    return true;
}

/* A packet in flight; none where there is none. */
static struct action random_delivery(struct network *n, uint64_t *random) {
    struct action a = {.type = ACTION_DELIVER,
                       .node = (node_id)(1 + random_below(random, small.nodes))};
    for (uint32_t slot = 1, seen = 0; slot <= n->used; slot++) {
        const struct packet *p = network_packet(n, slot);
        if (p->order == 0 || random_below(random, ++seen) != 0) continue;
        a.source = p->source;
        a.node = p->target;
        a.nth = network_age(n, slot);
    }
    return a;
}

/* Deliveries and syncs are most frequent, so that there are leaders and commits. */
static struct action random_action(struct network *n, uint64_t *random, uint64_t number) {
    struct action deliver = random_delivery(n, random);
    struct action other = {.type = ACTION_RESTART,
                           .node = (node_id)(1 + random_below(random, small.nodes))};
    uint32_t kind = random_below(random, 64);
    if (kind < 40) return deliver;
    if (kind < 52) {
        other.type = ACTION_SYNC;
        other.u.count = 1;
    } else if (kind < 56) {
        other.type = ACTION_TIMEOUT;
    } else if (kind < 60) {
        other.type = ACTION_PROPOSE;
        other.u.request.command = number;
    } else if (kind < 62) {
        other.type = kind == 61 ? ACTION_SNAPSHOT : ACTION_SNAPSHOT_BEGIN;
    } else if (kind < 63) {
        other.type = ACTION_CRASH;
    }
    return other;
}

/* Elections do not interrupt each other too often, and only what was applied is compacted. */
static bool is_sensible(const struct cluster *c, const struct action *a) {
    const struct process *p = &c->processes[a->node];
    if (a->type == ACTION_TIMEOUT)
        return p->view.role == NODE_LEADER || cluster_leader(c, cluster_ids(c)) == 0;
    return a->type != ACTION_SNAPSHOT || p->applied > p->view.snapshot.index;
}

/* Loads `from`, performs the two actions, and saves to `to`. False: one of them is not possible. */
static bool perform_both(const struct image *from, const struct action *a, const struct action *b,
                         struct image *to) {
    cr_assert(load_image(&loaded, &small, nullptr, from));
    if (!perform(&loaded, a) || !perform(&loaded, b)) return false;
    save_image(&loaded, CHECKPOINT_STATE, to);
    return true;
}

/* Goal: the bytes do not depend on the order of two deliveries to different nodes. Method: from the
 * states of random walks, both orders; the walk itself goes on with the loaded state. */
Test(checkpoint, of_either_order_are_equal, .timeout = 280) {
    static struct image start, other;
    uint64_t random = 1, compared = 0, commit_max = 0, base_max = 0;
    open_simulators(&node_raft);
    struct network *n = &loaded.cluster->network;
    for (uint64_t walk = 0; walk < 300; walk++) {
        begin_manual(&loaded, &small);
        for (uint64_t i = 0; i < 1500; i++) {
            struct action next = random_action(n, &random, walk * 10000 + i + 1);
            if (!is_sensible(loaded.cluster, &next) || !perform(&loaded, &next)) continue;
            struct action a = random_delivery(n, &random), b = random_delivery(n, &random);
            if (a.node == b.node || i % 4 != 0) continue;
            save_image(&loaded, CHECKPOINT_STATE, &start);
            if (perform_both(&start, &a, &b, &one) && perform_both(&start, &b, &a, &other)) {
                const char *difference = compare_images(&one, &other);
                cr_assert_null(difference, "walk %d, action %d: %s", (int)walk, (int)i, difference);
                compared++;
            }
            cr_assert(load_image(&loaded, &small, nullptr, &start));
        }
        const struct node_view *v = cluster_view(loaded.cluster, 1);
        if (v->commit > commit_max) commit_max = v->commit;
        if (v->snapshot.index > base_max) base_max = v->snapshot.index;
    }
    cr_assert(compared >= 5000, "%u", (unsigned)compared);
    cr_assert(commit_max >= 10, "%u", (unsigned)commit_max);
    cr_assert(base_max >= 1, "%u", (unsigned)base_max);
    close_simulators();
}

/* Goal: different states have different bytes. Method: any step of a node changes the bytes. */
Test(checkpoint, of_other_states_differ) {
    open_simulators(&node_raft);
    begin_manual(&saved, &small);
    save_image(&saved, CHECKPOINT_STATE, &one);
    cr_assert(perform(&saved, &(struct action){.type = ACTION_TIMEOUT, .node = 2}));
    save_image(&saved, CHECKPOINT_STATE, &two);
    cr_assert_not_null(compare_images(&one, &two));
    cr_assert(perform(&saved, &(struct action){.type = ACTION_SYNC, .node = 2, .u.count = 1}));
    save_image(&saved, CHECKPOINT_STATE, &one);
    cr_assert_not_null(compare_images(&one, &two));
    close_simulators();
}

/* Goal: a full disk has made writes durable that were not yet reported to the node. Method: more
 * elections than the disk holds writes; then the same syncs for the saved and the loaded cluster.
 */
Test(checkpoint, of_writes_that_were_not_reported) {
    open_simulators(&node_raft);
    begin_manual(&saved, &small);
    for (uint32_t i = 0; i < DISK_WRITES_MAX + 20; i++)
        cr_assert(perform(&saved, &(struct action){.type = ACTION_TIMEOUT, .node = 1}));
    cr_assert_eq(saved.cluster->processes[1].durable, 20);
    save_image(&saved, CHECKPOINT_STATE, &one);
    cr_assert(load_image(&loaded, &small, nullptr, &one));
    for (uint32_t i = 0; i < 4; i++) {
        struct action sync = {.type = ACTION_SYNC, .node = 1, .u.count = i * 40};
        cr_assert(perform(&saved, &sync) && perform(&loaded, &sync));
        save_image(&saved, CHECKPOINT_STATE, &one);
        save_image(&loaded, CHECKPOINT_STATE, &two);
        cr_assert_null(compare_images(&one, &two), "sync %u", i);
    }
    close_simulators();
}

/* ---- bytes that are no checkpoint ---- */

static void run_some(uint64_t seed, struct cluster_config *config, struct choices *choices) {
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = 3,
                                      .nodes_max = 5,
                                      .steps = 1000,
                                      .log_max = node_raft.log_max};
    struct choice_probabilities probabilities;
    uint64_t random = seed;
    profile_draw(&request, seed, config, &probabilities);
    choices_random(choices, seed, &probabilities, nullptr);
    cr_assert(run_to(&saved, config, choices, 100 + random_below(&random, 900)));
    save_image(&saved, seed % 2 != 0 ? CHECKPOINT_EXACT : CHECKPOINT_STATE, &one);
}

Test(checkpoint, that_is_cut_short_is_refused) {
    open_simulators(&node_raft);
    for (uint64_t seed = 1; seed <= 3; seed++) {
        struct cluster_config config;
        struct choices choices;
        run_some(seed, &config, &choices);
        size_t size = one.cluster_size + one.checks_size;
        for (size_t cut = 0; cut < size; cut += cut < 100 ? 1 : 1 + size / 300) {
            struct bytes_reader r = bytes_open(one.data, cut);
            bool is_whole = cluster_load(loaded.cluster, &config, &choices, &r) &&
                            checks_load(loaded.checks, CHECK_ALL, loaded.cluster, &r);
            cr_assert(!is_whole, "seed %u, %zu of %zu bytes", (unsigned)seed, cut, size);
        }
    }
    close_simulators();
}

/* Saving what was loaded touches all that the bytes have announced. */
static bool survives(const struct cluster_config *config, struct choices *choices) {
    struct bytes_reader r = bytes_open(one.data, one.cluster_size + one.checks_size);
    struct bytes_writer w = bytes_begin(two.data, sizeof two.data);
    if (!cluster_load(loaded.cluster, config, choices, &r)) return false;
    cluster_save(loaded.cluster, CHECKPOINT_EXACT, &w);
    if (!checks_load(loaded.checks, CHECK_ALL, loaded.cluster, &r)) return false;
    checks_save(loaded.checks, loaded.cluster, CHECKPOINT_EXACT, &w);
    return true;
}

/* Goal: no bytes harm the loader. Method: one to eight random bytes are overwritten; the simulator
 * loads the right ones afterwards. */
Test(checkpoint, that_is_overwritten_does_no_harm, .timeout = 280) {
    uint64_t random = 1, refused = 0, taken = 0;
    open_simulators(&node_raft);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct cluster_config config;
        struct choices choices;
        run_some(seed, &config, &choices);
        uint32_t size = (uint32_t)(one.cluster_size + one.checks_size);
        for (uint32_t i = 0; i < 300; i++) {
            uint32_t at[8], count = 1 + random_below(&random, 8);
            unsigned char before[8];
            for (uint32_t j = 0; j < count; j++) {
                at[j] = random_below(&random, i % 2 != 0 ? size : 200);
                before[j] = one.data[at[j]];
                one.data[at[j]] = (unsigned char)random_next(&random);
            }
            if (survives(&config, &choices)) taken++;
            else refused++;
            for (uint32_t j = count; j-- > 0;) one.data[at[j]] = before[j];
        }
        cr_assert(load_image(&loaded, &config, &choices, &one));
    }
    cr_assert(refused >= 1000 && taken >= 100, "%u, %u", (unsigned)refused, (unsigned)taken);
    close_simulators();
}

/* Goal: a buffer that is too small is noticed, and not exceeded. */
Test(checkpoint, that_does_not_fit_is_noticed) {
    open_simulators(&node_raft);
    struct cluster_config config;
    struct choices choices;
    run_some(1, &config, &choices);
    for (size_t capacity = 0; capacity < one.cluster_size; capacity += 37) {
        two.data[capacity] = 0xee;
        struct bytes_writer w = bytes_begin(two.data, capacity);
        cluster_save(saved.cluster, CHECKPOINT_EXACT, &w);
        cr_assert(w.is_full && w.size <= capacity);
        cr_assert_eq(two.data[capacity], 0xee);
    }
    close_simulators();
}

/* Goal: a checkpoint keeps the ids that configurations have named, which no log may show any more. */
Test(checkpoint, keeps_used_ids) {
    struct profile_request request = {.profile = PROFILE_CALM,
                                      .nodes_min = 3,
                                      .nodes_max = 3,
                                      .steps = 400,
                                      .log_max = node_raft.log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    profile_draw(&request, 1, &config, &probabilities);
    config.ids = IDS_ONCE;
    config.spares = 2;
    open_simulators(&node_raft);
    choices_random(&choices, 1, &probabilities, nullptr);
    cr_assert(run_to(&saved, &config, &choices, 10));
    const node_set cases[] = {node_bit(5), 0};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        saved.cluster->used_ids = cases[i];
        save_image(&saved, CHECKPOINT_EXACT, &one);
        cr_assert(load_image(&loaded, &config, &choices, &one));
        cr_expect_eq(loaded.cluster->used_ids, cases[i]);
    }
    close_simulators();
}
