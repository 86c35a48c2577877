/* differential_json.c - writes and reads the counts of a differential. */
#include "differential_json.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/json_reader.h"
#include "benchmark_json.h"
#include "search/campaign/pattern.h"

static const char *const answer_names[ANSWER_COUNT] = {[ANSWER_FAILS] = "fails",
                                                       [ANSWER_FAILS_VARIED] = "fails-varied",
                                                       [ANSWER_DEVIATES] = "deviates",
                                                       [ANSWER_COMPLETES] = "completes"};

static void put_counts(struct json_writer *w, const struct seed_counts *c) {
    json_put_uint(w, "both", c->both);
    json_put_uint(w, "only_node", c->only_node);
    json_put_uint(w, "only_base", c->only_base);
    json_put_uint(w, "hidden", c->hidden);
    json_put_uint(w, "hidden_in_node", c->hidden_in_node);
}

static void put_row(struct json_writer *w, const struct compared *row) {
    const struct decision decision = row->decision;
    json_begin_object(w, nullptr);
    json_put_string(w, "status", diff_status_name(decision.status));
    json_put_bool(w, "more_frequent", decision.is_more_frequent);
    json_put_uint(w, "rule", decision.rule);
    json_put_string(w, "kind", outcome_kind_name(row->kind));
    signature_put(w, row->signature);
    put_counts(w, &row->all);
    json_begin_object(w, "default_options");
    put_counts(w, &row->defaults);
    json_close(w);
    json_put_uint(w, "runs", row->runs);
    json_put_uint(w, "base_fails", row->outcomes[BASE_FAILS] + row->outcomes[BASE_FAILS_VARIED]);
    json_put_uint(w, "base_fails_varied", row->outcomes[BASE_FAILS_VARIED]);
    json_put_uint(w, "base_completes", row->outcomes[BASE_COMPLETES]);
    json_put_uint(w, "base_deviates", row->outcomes[BASE_DEVIATES]);
    json_put_uint(w, "base_untested", row->outcomes[BASE_UNTESTED]);
    json_put_uint(w, "searches", row->searches);
    json_put_uint(w, "search_hits", row->search_hits);
    json_put_uint(w, "seed", row->seed);
    json_put_string(w, "again", row->again);
    json_put_string(w, "scenario", row->scenario);
    json_put_string(w, "on_base", answer_names[row->answer]);
    json_close(w);
}

void differential_put(struct json_writer *w, const struct differential *d) {
    json_begin_object(w, "base");
    json_put_string(w, "node", d->base);
    json_put_string(w, "build", d->build);
    json_put_uint(w, "runs", d->base_runs);
    json_put_uint(w, "affected", d->affected);
    json_put_uint(w, "both_passed", d->passed);
    json_put_uint(w, "same_end", d->same_end);
    recovery_times_put(w, &d->base_recovery);
    benchmark_pairs_put(w, &d->benchmarks);
    json_begin_array(w, "signatures");
    for (size_t i = 0; i < d->count; i++)
        if (!differential_is_empty(&d->rows[i])) put_row(w, &d->rows[i]);
    json_close(w);
    json_close(w);
}

/* ---- reading ---- */

/* The limit keeps sums from overflowing, and the statistical test from taking long. */
static bool add_number(struct json_object *object, const char *name, uint64_t *sum) {
    uint64_t number;
    if (!json_number(json_member(object, name), &number) || number > INT32_MAX - *sum) return false;
    *sum += number;
    return true;
}

static enum base_answer read_answer(struct json_object *element) {
    const char *name = json_member_text(element, "on_base");
    enum base_answer answer = ANSWER_NONE;
    for (enum base_answer i = ANSWER_FAILS; i < ANSWER_COUNT && name != nullptr; i++)
        if (strcmp(name, answer_names[i]) == 0) answer = i;
    return answer;
}

/* Returns nullptr if the element names no signature or kind. */
static struct compared *find_row(struct differential *d, struct json_object *element) {
    const char *name = json_member_text(element, "signature"),
               *kind = json_member_text(element, "kind"),
               *variant = json_member_text(element, "variant");
    char signature[OUTCOME_SIGNATURE_MAX];
    struct text t = text_begin(signature, sizeof signature);
    struct compared *row = nullptr;
    if (name != nullptr) text_add(&t, "%s", name);
    if (variant != nullptr) text_add(&t, VARIANT_SEPARATOR "%s", variant);
    for (enum outcome_kind i = 0; i <= OUTCOME_HUNG && name != nullptr && kind != nullptr; i++) {
        if (strcmp(kind, outcome_kind_name(i)) != 0) continue;
        size_t index =
            differential_row(d, signature, i == OUTCOME_VIOLATED ? pattern_kind(signature) : i);
        row = &d->rows[index];
    }
    return row;
}

/* A scenario makes the best example, and a command the next best. */
static int rank_of_example(const struct compared *row) {
    return 2 * (row->scenario != nullptr) + (row->again != nullptr);
}

static bool take_example(struct compared *row, struct json_object *element, bool is_first) {
    struct compared other = {.again = json_member_copy(element, "again"),
                             .scenario = json_member_copy(element, "scenario")};
    bool has_seed = json_number(json_member(element, "seed"), &other.seed);
    int gain = rank_of_example(&other) - rank_of_example(row);
    bool is_better = is_first || gain > 0 || (gain == 0 && other.seed < row->seed);
    free(is_better ? row->again : other.again);
    free(is_better ? row->scenario : other.scenario);
    if (!is_better) return has_seed;
    row->seed = other.seed;
    row->again = other.again;
    row->scenario = other.scenario;
    row->answer = read_answer(element);
    return has_seed;
}

static bool add_counts(struct json_object *object, struct seed_counts *sum) {
    return add_number(object, "both", &sum->both) &&
           add_number(object, "only_node", &sum->only_node) &&
           add_number(object, "only_base", &sum->only_base) &&
           add_number(object, "hidden", &sum->hidden) &&
           add_number(object, "hidden_in_node", &sum->hidden_in_node);
}

/* The member base_fails includes the variations. */
static bool add_outcomes(struct json_object *element, uint64_t sums[BASE_OUTCOME_COUNT]) {
    uint64_t fails = sums[BASE_FAILS] + sums[BASE_FAILS_VARIED];
    if (!add_number(element, "base_fails", &fails) ||
        !add_number(element, "base_fails_varied", &sums[BASE_FAILS_VARIED]) ||
        sums[BASE_FAILS_VARIED] > fails)
        return false;
    sums[BASE_FAILS] = fails - sums[BASE_FAILS_VARIED];
    return add_number(element, "base_completes", &sums[BASE_COMPLETES]) &&
           add_number(element, "base_deviates", &sums[BASE_DEVIATES]) &&
           add_number(element, "base_untested", &sums[BASE_UNTESTED]);
}

static bool add_row(struct differential *d, struct json_object *element) {
    size_t before = d->count;
    struct compared *row = find_row(d, element);
    if (row == nullptr || !take_example(row, element, d->count > before)) return false;
    struct json_object *defaults = json_member(element, "default_options");
    return add_counts(element, &row->all) &&
           (defaults == nullptr || add_counts(defaults, &row->defaults)) &&
           add_outcomes(element, row->outcomes) &&
           add_number(element, "searches", &row->searches) &&
           add_number(element, "search_hits", &row->search_hits) &&
           add_number(element, "runs", &row->runs);
}

bool differential_add_json(struct differential *d, struct json_object *member) {
    struct json_object *rows = json_member(member, "signatures");
    if (d->base == nullptr) d->base = json_member_copy(member, "node");
    if (d->build == nullptr) d->build = json_member_copy(member, "build");
    if (d->base == nullptr || d->build == nullptr || !json_object_is_type(rows, json_type_array))
        return false;
    for (size_t i = 0; i < json_length(rows); i++)
        if (!add_row(d, json_element(rows, i))) return false;
    return recovery_times_add_json(&d->base_recovery, json_member(member, "recovery")) &&
           benchmark_pairs_add_json(&d->benchmarks, json_member(member, "benchmarks")) &&
           add_number(member, "runs", &d->base_runs) &&
           add_number(member, "affected", &d->affected) &&
           add_number(member, "both_passed", &d->passed) &&
           add_number(member, "same_end", &d->same_end) && d->same_end <= d->passed;
}
