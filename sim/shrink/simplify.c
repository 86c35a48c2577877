/* simplify.c - replaces statements by simpler ones while the failure signature stays the same. */
#include "simplify.h"

#include <stdlib.h>
#include <string.h>

#include "node_set.h"
#include "setting.h"

/* ---- candidates ---- */

/* The candidate is a copy of the scenario. Returns its number of statements. */
static size_t copy_all(struct shrinker *k) {
    const struct scenario *s = &k->scenario;
    memcpy(k->candidate, s->statements, s->statement_count * sizeof k->candidate[0]);
    return s->statement_count;
}

/* Removes the statements marked FORM_COUNT from the first `count` of the candidate. Returns the
 * number that remain. */
static size_t pack(struct shrinker *k, size_t count) {
    size_t kept = 0;
    for (size_t i = 0; i < count; i++)
        if (k->candidate[i].form != FORM_COUNT) k->candidate[kept++] = k->candidate[i];
    return kept;
}

/* ---- the whole scenario ---- */

/* Statements without a time happen as soon as those before them. True: the span has no times. */
static bool drop_times_of(struct shrinker *k, size_t first, size_t count) {
    size_t all = copy_all(k);
    bool has_times = false;
    for (size_t i = first; i < first + count && i < all; i++) {
        if (k->candidate[i].clause == CLAUSE_UNTIL) continue;
        has_times = has_times || k->candidate[i].clause == CLAUSE_AT;
        k->candidate[i].clause = CLAUSE_PLAIN;
        if (k->candidate[i].form == FORM_NONE) k->candidate[i].form = FORM_COUNT;
    }
    return !has_times || shrink_try(k, pack(k, all));
}

/* If a span needs some of its times, one of its halves may still need none. The second half comes
 * first, so that the positions in the first half stay valid. */
static void halve_times(struct shrinker *k, size_t first, size_t count) {
    if (drop_times_of(k, first, count) || count <= 1) return;
    halve_times(k, first + count / 2, count - count / 2);
    halve_times(k, first, count / 2);
}

void simplify_times(struct shrinker *k) { halve_times(k, 0, k->scenario.statement_count); }

/* Writes become durable by themselves, and hosted nodes finish their events. */
static void drop_syncs(struct shrinker *k) {
    size_t count = copy_all(k);
    bool is_manual = false, is_hosted = node_traits(k->simulator->cluster->impl)->has_long_events;
    for (size_t i = 0; i < count; i++) {
        struct statement *s = &k->candidate[i];
        bool is_disk = s->form == FORM_SET &&
                       strcmp(scenario_text(&k->scenario, s->name), "disk") == 0 &&
                       strcmp(scenario_text(&k->scenario, s->value), "manual") == 0;
        is_manual = is_manual || is_disk;
        if (is_disk || s->form == FORM_SYNC || (is_hosted && s->form == FORM_CONTINUE))
            s->form = FORM_COUNT;
    }
    if (is_manual) shrink_try(k, pack(k, count));
}

/* ---- timers of hosted nodes ---- */

/* Returns true if the node's next timer after statement `i` that does something is before `end`. */
static bool is_followed(const struct shrinker *k, size_t i, size_t end) {
    const struct statement *s = k->scenario.statements;
    for (size_t j = i + 1; j < end; j++)
        if (s[j].form == FORM_TIMER && s[j].node == s[i].node && !k->played[j].is_idle) return true;
    return false;
}

/* In the span, `timeout` or `heartbeat` replaces each timer that does something, along
 * with the idle ticks before it. Returns true if nothing is left to do there. */
static bool try_named_timers(struct shrinker *k, size_t first, size_t end) {
    size_t all = copy_all(k), timers = 0;
    for (size_t i = first; i < end; i++) timers += k->candidate[i].form == FORM_TIMER;
    if (timers == 0 || shrink_is_over(k)) return true;
    shrink_observe(k);
    bool has_changed = false;
    for (size_t i = 0; i < end; i++) {
        struct statement *s = &k->candidate[i];
        if (s->form != FORM_TIMER) continue;
        bool is_idle = k->played[i].is_idle;
        if (i < first && (!is_idle || is_followed(k, i, first) || !is_followed(k, i, end)))
            continue;
        s->form = is_idle ? FORM_COUNT : k->played[i].has_led ? FORM_HEARTBEAT : FORM_TIMEOUT;
        has_changed = true;
    }
    return !has_changed || shrink_try(k, pack(k, all));
}

/* As halve_times(), but success may also remove earlier statements, so the limits are checked. */
static void halve_timers(struct shrinker *k, size_t first, size_t end) {
    if (end > k->scenario.statement_count) end = k->scenario.statement_count;
    if (first >= end || try_named_timers(k, first, end) || end - first == 1) return;
    halve_timers(k, first + (end - first) / 2, end);
    halve_timers(k, first, first + (end - first) / 2);
}

/* A long scenario gets only one attempt, because removing spans is faster there. */
void simplify_hosted(struct shrinker *k) {
    enum { STATEMENTS_MAX = 300 };
    if (!node_traits(k->simulator->cluster->impl)->has_own_timers) return;
    if (k->scenario.statement_count > STATEMENTS_MAX)
        try_named_timers(k, 0, k->scenario.statement_count);
    else halve_timers(k, 0, k->scenario.statement_count);
    drop_syncs(k);
}

/* ---- fewer nodes ---- */

/* The number of a node after `removed` is gone. */
static node_id renumber_node(node_id id, node_id removed) {
    return id > removed && id != SCENARIO_LEADER ? (node_id)(id - 1) : id;
}

static node_set renumber_set(node_set set, node_id removed) {
    node_set below = node_bit(removed) - 1;
    if (set == SCENARIO_ALL || set == SCENARIO_FOLLOWERS) return set;
    return (set & below) | ((set >> 1) & ~below);
}

/* Returns false if the statement is meaningless without that node. */
static bool renumber_statement(struct statement *s, node_id removed, bool is_voter) {
    bool had_set = s->set != 0, had_other = s->other != 0;
    if (s->node == removed || s->source == removed || s->ticked == removed) return false;
    if (s->form == FORM_CLUSTER) {
        s->count -= is_voter;
        s->count_max = s->count;
        return s->count > 0;
    }
    s->node = renumber_node(s->node, removed);
    s->source = renumber_node(s->source, removed);
    s->ticked = renumber_node(s->ticked, removed);
    s->set = renumber_set(s->set, removed);
    s->other = renumber_set(s->other, removed);
    bool is_links = s->form == FORM_PARTITION || s->form == FORM_CUT_SETS;
    return !(had_set && s->set == 0) && !(is_links && had_other && s->other == 0);
}

static void drop_node(struct shrinker *k, node_id removed, bool is_voter) {
    size_t count = copy_all(k);
    for (size_t i = 0; i < count; i++) {
        if (renumber_statement(&k->candidate[i], removed, is_voter)) continue;
        if (k->candidate[i].form == FORM_CLUSTER) return;
        k->candidate[i].form = FORM_COUNT;
    }
    shrink_try(k, pack(k, count));
}

static void drop_nodes(struct shrinker *k) {
    const struct statement *cluster = scenario_find(&k->scenario, FORM_CLUSTER);
    const struct statement *spare = scenario_find(&k->scenario, FORM_SPARE);
    uint32_t spares = spare == NULL ? 0 : node_set_count(spare->set);
    /* In a mixed cluster, a number stands for an implementation. */
    if (cluster == NULL || scenario_find(&k->scenario, FORM_NODE_ONE) != NULL) return;
    for (uint32_t id = (uint32_t)cluster->count + spares; id > 0; id--) {
        cluster = scenario_find(&k->scenario, FORM_CLUSTER);
        bool is_voter = id <= cluster->count;
        if (!is_voter || cluster->count > k->voters_min) drop_node(k, (node_id)id, is_voter);
    }
}

/* ---- one node for a state machine ---- */

/* Appends to the candidate. A count that reaches that of the scenario means that it is too long. */
static void append(struct shrinker *k, size_t *count, struct statement s) {
    if (*count < k->scenario.statement_count) k->candidate[(*count)++] = s;
}

static void append_election(struct shrinker *k, size_t *count, node_id id) {
    append(k, count, (struct statement){.form = FORM_TIMEOUT, .node = id});
    append(k, count, (struct statement){.form = FORM_SETTLE});
}

static bool affects_machine(const struct statement *s) {
    return s->form == FORM_CRASH || s->form == FORM_STORE_KILL ||
           s->form == FORM_STORE_POWER_LOSS || s->form == FORM_RESTART || s->form == FORM_SNAPSHOT;
}

/* The node leads, gets all requests, and keeps its own crashes and snapshots. Nothing else happens. */
static bool try_as_leader(struct shrinker *k, node_id id) {
    size_t count = 0;
    bool leads = false, is_down = false;
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        struct statement s = k->scenario.statements[i];
        if (s.form == FORM_CRASH || s.form == FORM_CRASH_BEFORE || s.form == FORM_STOP)
            s = (struct statement){.form = FORM_CRASH, .node = s.node};
        bool is_request = s.form == FORM_PROPOSE || s.form == FORM_OPEN || s.form == FORM_READ;
        if (grammar_table[s.form].kind == KIND_HEAD) {
            append(k, &count, s);
        } else if (is_request && !is_down) {
            if (!leads) append_election(k, &count, id);
            leads = true;
            s.node = id;
            append(k, &count, s);
            append(k, &count, (struct statement){.form = FORM_SETTLE});
        } else if (s.node == id && affects_machine(&s)) {
            append(k, &count, s);
            if (s.form == FORM_CRASH) leads = false;
            if (s.form == FORM_CRASH || s.form == FORM_RESTART) is_down = s.form == FORM_CRASH;
        }
    }
    return count < k->scenario.statement_count && shrink_try(k, count);
}

/* A state machine sees only commands, snapshots and crashes. The elections and membership changes that
 * have brought them to its node depend on each other, and cannot be removed one by one. */
void simplify_machine(struct shrinker *k) {
    if (k->failure.signal_number != 0 || check_table[k->failure.check].group != CHECK_GROUP_MACHINE)
        return;
    uint64_t voters = scenario_find(&k->scenario, FORM_CLUSTER)->count;
    for (node_id id = 1; id <= voters; id++)
        if (try_as_leader(k, id)) return;
}

/* ---- many statements in one ---- */

static bool is_passive(const struct statement *s) {
    return s->form == FORM_DELIVER || s->form == FORM_SYNC || s->form == FORM_DROP ||
           s->form == FORM_DELIVER_ALL || s->form == FORM_DELIVER_LINK ||
           s->form == FORM_DELIVER_TO || s->form == FORM_SETTLE || s->form == FORM_CONTINUE;
}

/* One statement of that form stands for `count` statements from `first` on. */
static bool try_merged(struct shrinker *k, size_t first, size_t count, enum form form) {
    size_t all = copy_all(k);
    k->candidate[first] = (struct statement){.form = form};
    for (size_t i = 1; i < count; i++) k->candidate[first + i].form = FORM_COUNT;
    return shrink_try(k, pack(k, all));
}

/* All waiting packets arrive at once, where the order does not matter. */
static void merge(struct shrinker *k) {
    for (size_t i = k->scenario.statement_count; i-- > 0 && !shrink_is_over(k);) {
        size_t count = 0;
        if (i >= k->scenario.statement_count) continue;
        while (i + count < k->scenario.statement_count &&
               is_passive(&k->scenario.statements[i + count]))
            count++;
        for (; count > 1; count = count == 3 ? 2 : count / 2)
            if (try_merged(k, i, count, FORM_SETTLE) || try_merged(k, i, count, FORM_DELIVER_ALL))
                break;
    }
}

/* ---- simpler statements ---- */

/* Applies one simplification rule. Returns false if the statement does not change. */
static bool lower(struct statement *s, int rule) {
    struct statement before = *s;
    switch (rule) {
    case 0:
        s->nth = 0;
        s->origin.line = 0;
        break;
    case 1:
        s->count = s->form == FORM_SYNC || s->form == FORM_CRASH || s->form == FORM_STOP ||
                           s->form == FORM_CRASH_BEFORE
                       ? 0
                       : s->count;
        break;
    case 2:
        if (s->form == FORM_STORE_POWER_LOSS) s->form = FORM_STORE_KILL;
        else if (s->form == FORM_CRASH_BEFORE || s->form == FORM_STOP || s->form == FORM_SYNC_FAIL)
            s->form = FORM_CRASH;
        else break;
        s->word = 0;
        s->nth = 0;
        break;
    case 3:
        if (s->form != FORM_PROPOSE) break;
        s->value = 0;
        s->count = 0;
        break;
    case 4:
        s->has_option = false;
        if (s->form == FORM_UPGRADE) s->word = 0; /* No option changes. */
        break;
    case 5:
        if (s->form == FORM_RECONFIGURE) s->other = 0;
        break;
    case 6:
        if (s->form == FORM_LIVENESS) s->node = 0; /* No leader has to transfer leadership. */
        break;
    default: break;
    }
    return before.form != s->form || before.nth != s->nth || before.count != s->count ||
           before.value != s->value || before.other != s->other || before.word != s->word ||
           before.node != s->node || before.has_option != s->has_option;
}

static void lower_all(struct shrinker *k) {
    enum { RULES = 7 };
    for (size_t i = 0; i < k->scenario.statement_count; i++)
        for (int rule = 0; rule < RULES && i < k->scenario.statement_count; rule++) {
            size_t count = copy_all(k);
            if (grammar_table[k->candidate[i].form].kind != KIND_ACTION) continue;
            if (lower(&k->candidate[i], rule)) shrink_try(k, count);
        }
}

/* A power loss whose tears hit nothing keeps all writes, as a kill does. Neither statement can change
 * alone, because a tear turns a kill into a power loss. */
static void lower_power_losses(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        if (k->scenario.statements[i].form != FORM_POWER_LOSS) continue;
        size_t count = copy_all(k);
        k->candidate[i].form = FORM_KILL;
        for (struct statement *s = k->candidate; s < &k->candidate[i]; s++)
            if ((s->form == FORM_TEAR_FILE || s->form == FORM_TEAR_END) &&
                s->node == k->candidate[i].node)
                s->form = FORM_COUNT;
        shrink_try(k, pack(k, count));
    }
}

/* ---- rounder numbers ---- */

/* Rounds the number to one significant digit. */
static uint64_t round_number(uint64_t number) {
    uint64_t unit = 1;
    while (number / unit >= 10) unit *= 10;
    return (number + unit / 2) / unit * unit;
}

/* Returns the text of the setting with rounded numbers, or 0 if it has no numbers. */
static text_id round_value(struct scenario *s, const struct statement *line) {
    const struct config_field *setting = config_find(scenario_text(s, line->name));
    struct settings given = {0};
    char value[80];
    struct text t = text_begin(value, sizeof value);
    if (setting->words != NULL || setting->kind == CONFIG_NODES) return 0;
    if (!setting_apply(setting, 0, scenario_text(s, line->value), &given, &t)) return 0;
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT;
         f++) {
        uint64_t number = round_number(config_get(&given.config, f));
        if (number >= f->min && number <= f->max) config_set(&given.config, f, (uint32_t)number);
    }
    setting_print(setting, &given.config, &t);
    return scenario_add_text(s, value, strlen(value));
}

/* A campaign draws the count of `undo` without knowing the operations of the call, so it often wraps
 * around. */
static void lower_undo(struct shrinker *k, size_t i) {
    enum { TRIALS_MAX = 64 };
    const struct statement s = k->scenario.statements[i];
    if (s.form != FORM_STORE_KILL && s.form != FORM_STORE_POWER_LOSS) return;
    for (uint64_t undone = 0; undone < s.count && undone < TRIALS_MAX; undone++) {
        size_t count = copy_all(k);
        k->candidate[i].count = undone;
        if (shrink_try(k, count)) return;
    }
}

void simplify_numbers(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) lower_undo(k, i);
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        size_t count = copy_all(k);
        struct statement *s = &k->candidate[i];
        text_id value = s->form == FORM_SET ? round_value(&k->scenario, s) : 0;
        if (s->form == FORM_WORKLOAD) {
            enum { RATE = 100 };
            s->count_max = RATE;
            if (shrink_try(k, count)) continue;
            copy_all(k);
            s->count_max = round_number(k->scenario.statements[i].count_max);
        } else if (value != 0) {
            s->value = value;
        } else {
            continue;
        }
        shrink_try(k, count);
    }
}

/* A log that is compacted earlier needs fewer commands. */
static void lower_compaction(struct shrinker *k) {
    static const char *const values[] = {"1", "2", "5", "10", "20"};
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        const struct statement *s = &k->scenario.statements[i];
        if (s->form != FORM_SET ||
            strcmp(scenario_text(&k->scenario, s->name), "compact-after") != 0)
            continue;
        unsigned long now = strtoul(scenario_text(&k->scenario, s->value), NULL, 10);
        for (size_t j = 0; j < sizeof values / sizeof values[0]; j++) {
            if (strtoul(values[j], NULL, 10) >= now) return;
            text_id value = scenario_add_text(&k->scenario, values[j], strlen(values[j]));
            size_t count = copy_all(k);
            k->candidate[i].value = value;
            if (shrink_try(k, count)) return;
        }
    }
}

/* ---- all of it ---- */

size_t simplify_weight(const struct scenario *s) {
    enum { STATEMENT = 100 };
    size_t weight = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *statement = &s->statements[i];
        bool details[] = {statement->nth > 0,    statement->count > 0,  statement->value != 0,
                          statement->has_option, statement->other != 0, statement->clause != 0};
        weight += STATEMENT;
        for (size_t j = 0; j < sizeof details / sizeof details[0]; j++) weight += details[j];
    }
    return weight;
}

void simplify_run(struct shrinker *k) {
    simplify_hosted(k);
    simplify_machine(k);
    lower_compaction(k);
    drop_times_of(k, 0, k->scenario.statement_count);
    drop_syncs(k);
    drop_nodes(k);
    merge(k);
    lower_all(k);
    lower_power_losses(k);
}
