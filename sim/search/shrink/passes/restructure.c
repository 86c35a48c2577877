/* restructure.c - tries a smaller batch, a plain beginning, one statement for several, and fewer voters. Each pass
 * numbers its candidates so that the shortest ones come first. */
#include "restructure.h"

#include <string.h>

#include "base/common/node_set.h"
#include "simplify.h"

/* What all candidates need to know of the scenario. */
struct shape {
    size_t first, length; /* The actions between the head and the liveness phase. */
    node_id voters, nodes;
    uint32_t batch_max;
    struct statement small_batch;
};

/* Takes the lowest digit from the index of a candidate. */
static size_t take_digit(size_t *index, size_t base) {
    const size_t digit = *index % base;
    *index /= base;
    return digit;
}

/* Copies the scenario to the candidate without that span, and returns the first free place. */
static struct statement *copy_without(struct shrinker *k, size_t first, size_t length) {
    shrink_copy(k);
    for (size_t i = first; i < first + length; i++)
        k->candidate[i] = (struct statement){.form = FORM_REMOVED};
    return &k->candidate[first];
}

static struct statement settle_without(const struct shape *shape, node_id id) {
    if (id == 0) return (struct statement){.form = FORM_SETTLE};
    return (struct statement){.form = FORM_SETTLE_SOME,
                              .set = node_set_up_to(shape->nodes) & ~node_bit(id)};
}

/* ---- a smaller batch ---- */

static size_t count_entries(const struct statement *statements, size_t count) {
    size_t entries = 0;
    for (const struct statement *s = statements; s < statements + count; s++)
        entries += s->form == FORM_PROPOSE || s->form == FORM_OPEN || s->form == FORM_KV_PUT ||
                   s->form == FORM_TIMEOUT || s->form == FORM_RECONFIGURE ||
                   s->form == FORM_TRANSFER;
    return entries;
}

/* The removed span has at least half of the entries that the batch loses. */
static size_t with_small_batch(struct shrinker *k, const void *context, size_t index) {
    const struct shape *shape = context;
    const size_t offset = take_digit(&index, shape->length), length = shape->length - index;
    const size_t first = shape->first + offset, count = k->scenario.statement_count;
    if (offset + length > shape->length) return 0;
    if (count_entries(k->scenario.statements + first, length) < shape->batch_max / 2) return 0;
    copy_without(k, first, length);
    struct statement *actions = &k->candidate[shape->first];
    for (struct statement *s = k->candidate; s < actions; s++)
        if (shrink_is_setting(k, s, "batch-max")) s->form = FORM_REMOVED;
    memmove(actions + 1, actions, offset * sizeof *actions);
    *actions = shape->small_batch;
    return shrink_close_gaps(k, count);
}

/* ---- a plain beginning ---- */

static bool is_named_from(const struct scenario *s, size_t first, node_id id) {
    for (size_t i = first; i < s->statement_count; i++)
        if (s->statements[i].node == id || s->statements[i].source == id) return true;
    return false;
}

/* The first spare of the candidate is a voter from the start. */
static void promote_spare(struct shrinker *k, const struct shape *shape) {
    for (struct statement *s = k->candidate; s < k->candidate + shape->first; s++) {
        if (s->form == FORM_CLUSTER) s->size_max = ++s->size;
        if (s->form != FORM_SPARE) continue;
        s->set &= ~node_bit((node_id)(shape->voters + 1));
        if (s->set == 0) s->form = FORM_REMOVED;
    }
}

static void take_oldest_packets(struct shrinker *k) {
    for (struct statement *s = k->candidate; s < k->candidate + k->scenario.statement_count; s++) {
        if (s->form != FORM_DELIVER || s->nth == 0) continue;
        s->nth = 0;
        s->origin.line = 0;
    }
}

static bool may_change_voters(const struct shrinker *k) {
    return !k->keeps_odd_voters && scenario_find(&k->scenario, FORM_NODE_ONE) == nullptr;
}

/* The first actions give way to the election of the node that leads after them. One node may miss that election,
 * or hear of it late. A spare may be a voter from the start, and a voter that is no longer named may go. */
static size_t with_plain_beginning(struct shrinker *k, const void *context, size_t index) {
    const struct shape *shape = context;
    const bool hears_late = take_digit(&index, 2), promotes = take_digit(&index, 2);
    const bool takes_oldest = take_digit(&index, 2);
    const node_id lagging = (node_id)take_digit(&index, shape->nodes + 1u);
    const node_id removed = (node_id)take_digit(&index, shape->voters + 1u);
    const size_t length = shape->length - index, cut = shape->first + length;
    if (cut == k->scenario.statement_count || length <= 2u + hears_late) return 0;
    const node_id leader = k->played[cut].leader;
    if (leader == 0 || leader == lagging || (hears_late && lagging == 0)) return 0;
    if ((promotes || removed != 0) && !may_change_voters(k)) return 0;
    if (promotes && shape->nodes == shape->voters) return 0;
    if (removed != 0 && (removed == leader || removed == lagging ||
                         (uint32_t)shape->voters + promotes <= k->options.voters_min ||
                         is_named_from(&k->scenario, cut, removed)))
        return 0;
    struct statement *s = copy_without(k, shape->first, length);
    s[0] = (struct statement){.form = FORM_TIMEOUT, .node = leader};
    s[1] = settle_without(shape, lagging);
    if (hears_late) s[2] = (struct statement){.form = FORM_DELIVER_TO, .node = lagging};
    if (takes_oldest) take_oldest_packets(k);
    if (promotes) promote_spare(k, shape);
    if (removed != 0) simplify_remove_node(k, removed, true);
    return shrink_close_gaps(k, k->scenario.statement_count);
}

/* ---- one statement for several ---- */

constexpr int REPLACED_MAX = 6;

/* A node that lags replaces the deliveries to the others, or the faults that keep it away. A crash replaces the
 * partition or the transfer that deposes a leader, and so does another node's election. */
enum replacement { BY_LAG, BY_CRASH, BY_TIMEOUT, REPLACEMENTS };

static bool may_depose(const struct statement *s) {
    return s->form == FORM_PARTITION || s->form == FORM_CUT_SETS || s->form == FORM_TRANSFER;
}

static bool delivers(const struct statement *s) {
    return grammar_table[s->form].action == ACTION_DELIVER || s->form == FORM_SETTLE ||
           s->form == FORM_SETTLE_SOME;
}

static size_t with_replacement(struct shrinker *k, const void *context, size_t index) {
    const struct shape *shape = context;
    const enum replacement way = (enum replacement)take_digit(&index, REPLACEMENTS);
    const node_id id = (node_id)(1 + take_digit(&index, shape->nodes));
    const size_t offset = take_digit(&index, shape->length), length = REPLACED_MAX - index;
    const size_t first = shape->first + offset;
    const struct statement *span = &k->scenario.statements[first];
    if (offset + length > shape->length) return 0;
    if (way == BY_LAG ? !delivers(&span[length - 1]) || count_entries(span, length) != 0
                      : !may_depose(span))
        return 0;
    if (way == BY_CRASH && id != k->played[first].leader) return 0;
    const struct statement fault = {.form = way == BY_CRASH ? FORM_CRASH : FORM_TIMEOUT,
                                    .node = id};
    *copy_without(k, first, length) = way == BY_LAG ? settle_without(shape, id) : fault;
    return shrink_close_gaps(k, k->scenario.statement_count);
}

/* ---- fewer voters ---- */

/* Four voters need the same quorum as five, so one alone often cannot go. */
static size_t without_two_voters(struct shrinker *k, const void *context, size_t index) {
    const struct shape *shape = context;
    const node_id lower = (node_id)(1 + take_digit(&index, shape->voters));
    const node_id higher = (node_id)(1 + index);
    if (lower >= higher || shape->voters < k->options.voters_min + 2 || !may_change_voters(k))
        return 0;
    shrink_copy(k);
    simplify_remove_node(k, higher, true);
    simplify_remove_node(k, lower, true);
    return shrink_close_gaps(k, k->scenario.statement_count);
}

/* ---- all of them ---- */

static struct shape find_shape(struct scenario *s) {
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    struct shape shape = {.voters = (node_id)config.nodes,
                          .nodes = (node_id)(config.nodes + config.spares),
                          .batch_max = config.batch_max,
                          .small_batch.form = FORM_SET};
    shape.small_batch.name = scenario_add_text(s, "batch-max", strlen("batch-max"));
    shape.small_batch.value = scenario_add_text(s, "1", 1);
    while (shape.first < s->statement_count &&
           grammar_table[s->statements[shape.first].form].kind == KIND_HEAD)
        shape.first++;
    for (size_t i = shape.first; i < s->statement_count && !shrink_is_frame(&s->statements[i]); i++)
        shape.length++;
    return shape;
}

static bool try_all(struct shrinker *k, shrink_edit *edit, const struct shape *shape,
                    size_t count) {
    return shrink_search(k, edit, shape, 0, count) < count;
}

bool restructure(struct shrinker *k) {
    const struct shape shape = find_shape(&k->scenario);
    const size_t length = shape.length, nodes = shape.nodes, voters = shape.voters;
    if (shrink_is_long(k) || k->scenario.has_failed) return false;
    const bool fills_batch =
        shape.batch_max > 1 &&
        count_entries(k->scenario.statements + shape.first, length) >= shape.batch_max;
    return (fills_batch && try_all(k, with_small_batch, &shape, length * length)) ||
           try_all(k, without_two_voters, &shape, voters * voters) ||
           try_all(k, with_plain_beginning, &shape,
                   length * (voters + 1) * (nodes + 1) * 2 * 2 * 2) ||
           try_all(k, with_replacement, &shape, (REPLACED_MAX - 1) * length * nodes * REPLACEMENTS);
}
