/* kv_histories.c - `kv_histories COUNT [NODE]` prints histories of one key with raftsim's verdicts, for
 * judge/registers/main.go. They are generated, or are those of a store's first seeds, which then run without
 * the check. Revisions, local gets and watches are left out, because a plain register has none.
 *
 *     TYPE RESULT VALUE EXPECTED BEGUN ENDED    an operation
 *     history VERDICT 0 0 0 0                   the end of a history
 *     cited Illegal 0 0 0 0                     the end of the operations that its finding cites */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/common/hash.h"
#include "key_value/checker/kv_checker.h"
#include "node/catalog/nodes.h"
#include "search/campaign/campaign_parameters.h"

static struct kv_history history;
static struct kv_checker checker;
static const char *verdict = "Ok";

static void print_operation(kv_id id) {
    const struct kv_operation *o = kv_at(&history, id);
    printf("%s %s %u %u %" PRIu64 " %" PRIu64 "\n", kv_type_names[o->type],
           kv_result_names[o->result], o->value, o->expected, o->begun.tick, o->ended.tick);
}

static kv_id begin(enum kv_type type, uint32_t value, uint32_t expected) {
    const struct kv_request r = {.type = (uint8_t)type,
                                 .key = 1,
                                 .value = kv_sets_value(type) ? value : 0,
                                 .expected = expected};
    return kv_history_begin(&history, 1, &r, (struct kv_moment){0});
}

/* Returns false at the first violation, so that Porcupine judges the same prefix. */
static bool end(kv_id id, enum kv_result result, uint32_t value) {
    kv_history_end(&history, id, &(struct kv_reply){.result = result, .value = value},
                   (struct kv_moment){0});
    const struct kv_verdict *v = kv_checker_observe(&checker, &history, id, false);
    for (uint32_t i = 0; i < v->count; i++) print_operation(v->cited[i]);
    if (v->count > 0) puts("cited Illegal 0 0 0 0");
    verdict = v->limit != NULL ? "TooHard" : v->count > 0 ? "Illegal" : "Ok";
    return v->limit == NULL && v->count == 0;
}

static void finish(void) {
    for (kv_id id = 1; id <= history.last; id++) print_operation(id);
    printf("history %s 0 0 0 0\n", verdict);
    kv_history_clear(&history);
    kv_checker_reset(&checker);
    verdict = "Ok";
}

/* ---- generated histories ---- */

static uint32_t below(uint32_t bound) {
    static uint64_t count;
    return (uint32_t)(hash_apply(0, 0, ++count) % bound);
}

struct call {
    kv_id id;
    enum kv_result result; /* KV_PENDING: it has yet to take effect. */
    uint32_t found;
};

static void execute(struct call *c, uint32_t *value) {
    const struct kv_operation *o = kv_at(&history, c->id);
    c->found = *value;
    c->result = o->type == KV_CAS && o->expected != *value ? KV_MISMATCH : KV_OK;
    if (kv_is_write(o->type) && c->result == KV_OK) *value = o->value;
}

/* A correct register serves the calls, but some replies are lost, and a few are falsified. */
static void generate(void) {
    enum { CLIENTS_MAX = 6, STEPS = 70 };
    struct call calls[CLIENTS_MAX] = {0};
    const uint32_t clients = 1 + below(CLIENTS_MAX), loss = 3 + below(20);
    uint32_t value = KV_ABSENT;
    for (uint32_t step = 0, is_legal = true; step < STEPS && is_legal; step++) {
        struct call *c = &calls[below(clients)];
        const uint32_t newest = history.value_max,
                       other = newest < 3 || below(3) == 0 ? 0 : newest - below(3);
        if (c->id == 0) {
            const enum kv_type type = (enum kv_type)below(KV_CAS + 1);
            *c = (struct call){.id = begin(type, newest + 1,
                                           type != KV_CAS ? 0
                                           : below(2)     ? value
                                                          : other)};
            continue;
        }
        const bool is_pending = kv_at(&history, c->id)->result == KV_PENDING;
        if (is_pending && below(loss) == 0) {
            is_legal = end(c->id, below(8) == 0 ? KV_REFUSED : KV_UNKNOWN, 0);
            if (below(2) == 0) c->id = 0;
        } else if (c->result == KV_PENDING) {
            execute(c, &value);
        } else {
            const bool lies = below(7) == 0;
            if (lies && kv_at(&history, c->id)->type == KV_CAS)
                c->result = c->result == KV_OK ? KV_MISMATCH : KV_OK;
            if (is_pending) is_legal = end(c->id, c->result, lies ? other : c->found);
            c->id = 0;
        }
    }
    finish();
}

/* ---- histories of a store ---- */

static void copy_key(const struct kv_history *from, uint32_t key) {
    kv_id *by_tick = calloc(from->ticks + 1, sizeof *by_tick),
          *copies = calloc(from->last + 1, sizeof *copies);
    if (by_tick == NULL || copies == NULL) exit(1);
    FOR_EACH_OF_KEY (id, from, key)
        if (kv_at(from, id)->type <= KV_CAS)
            by_tick[kv_at(from, id)->begun.tick] = by_tick[kv_at(from, id)->ended.tick] = id;
    for (uint64_t tick = 1; tick <= from->ticks; tick++) {
        const kv_id id = by_tick[tick];
        if (id == 0) continue;
        const struct kv_operation *o = kv_at(from, id);
        if (copies[id] == 0) copies[id] = begin(o->type, o->value, o->expected);
        else if (!end(copies[id], o->result, o->value)) break;
    }
    finish();
    free(by_tick);
    free(copies);
}

static bool run_seeds(const char *node, uint64_t count) {
    static struct campaign campaign = {.request = PROFILE_REQUEST_DEFAULT};
    static struct node_problem problem;
    static struct run_result result;
    struct simulator s;
    const struct node_impl *impl = node_open_argument(node, &problem);
    if (impl == NULL || !simulator_new(&s, impl, CHECK_ALL & ~check_bit(CHECK_KEY_VALUE)))
        return false;
    s.screens_stalls = true;
    campaign_set_node(&campaign, impl);
    for (uint64_t seed = 1; seed <= count; seed++) {
        struct cluster_config config;
        struct choices choices;
        campaign_draw(&campaign, seed, NULL, &config, &choices);
        run_execute(&s, &config, &choices, &result);
        for (uint32_t key = 1; key <= s.cluster->kv_history.key_max; key++)
            copy_key(&s.cluster->kv_history, key);
    }
    simulator_free(&s);
    return true;
}

int main(int argc, char **argv) {
    if (argc != 2 && argc != 3) return 2;
    const uint64_t count = strtoull(argv[1], NULL, 10);
    if (argc == 3) return run_seeds(argv[2], count) ? 0 : 2;
    for (uint64_t i = 0; i < count; i++) generate();
    return 0;
}
