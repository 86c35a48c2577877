/* timed_scenario.c - selects and sorts the statements, and adds a head and an end. */
#include "timed_scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "search/shrink/engine/shrinker.h"
#include "timed_deliveries.h"
#include "timed_faults.h"

static bool sets(const struct scenario *s, const struct statement *line, const char *name) {
    return line->form == FORM_SET && strcmp(scenario_text(s, line->name), name) == 0;
}

static bool is_statement_kept(const struct scenario *s, const struct statement *line) {
    if (line->form == FORM_SET)
        return strcmp(scenario_text(s, line->value), "manual") != 0 && !sets(s, line, "latency") &&
               !sets(s, line, "sync-time");
    return line->form != FORM_NONE && line->form != FORM_MANUAL && line->form != FORM_SEED &&
           !statement_has(line, TRAIT_PENDING) && grammar_table[line->form].kind != KIND_CONDITION;
}

/* Only the head and what describes the liveness phase have no time. */
static uint64_t rank_of(const struct statement *s) {
    if (grammar_table[s->form].kind == KIND_HEAD) return 0;
    return s->clause == CLAUSE_AT && s->form != FORM_LIVENESS ? 1 + s->clause_us : UINT64_MAX;
}

static int compare_statements(const void *first, const void *second) {
    const struct statement *a = first, *b = second;
    if (rank_of(a) != rank_of(b)) return rank_of(a) < rank_of(b) ? -1 : 1;
    if (a->line == b->line) return a->node - b->node;
    return a->line < b->line ? -1 : 1;
}

/* Returns the time of the last statement. */
static uint64_t select_statements(struct scenario *s) {
    uint64_t end_us = 0;
    uint32_t count = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        struct statement line = s->statements[i];
        if (line.clause == CLAUSE_AT && line.clause_us > end_us) end_us = line.clause_us;
        if (line.form == FORM_LIVENESS) line.clause = CLAUSE_AT;
        if (line.form == FORM_LIVENESS) line.clause_us = end_us;
        if (is_statement_kept(s, &line)) s->statements[count++] = line;
    }
    s->statement_count = count;
    qsort(s->statements, count, sizeof s->statements[0], compare_statements);
    for (size_t i = 0; i < count; i++) s->statements[i].line = 0;
    return end_us;
}

static void prepend(struct scenario *s, const char *line) {
    struct scenario_error error;
    if (!scenario_parse_line(s, line, &error)) return;
    const struct statement added = s->statements[--s->statement_count];
    scenario_insert(s, 0, &added);
}

/* Fixed times keep a removed packet or sync from changing those of all later ones. A node that exits
 * should wait for its `restart`. */
static void add_timed_head(struct scenario *s, const struct cluster_config *config) {
    char line[80];
    snprintf(line, sizeof line, "set sync-time %uus..%uus", config->sync_us_min,
             config->sync_us_min);
    prepend(s, line);
    snprintf(line, sizeof line, "set latency %uus..%uus", config->latency_us_min,
             config->latency_us_min);
    prepend(s, line);
    prepend(s, "set down-max 60s");
    prepend(s, "seed 1");
}

static void add_statement_at(struct scenario *s, uint64_t at_us, struct statement line) {
    line.clause = CLAUSE_AT;
    line.clause_us = at_us;
    scenario_add(s, &line);
}

static void add_commands(struct scenario *s, const struct cluster_config *config, uint64_t at_us) {
    for (node_id id = 1; id <= config->nodes; id++) {
        char name[24];
        const int length = snprintf(name, sizeof name, "\"last=%u\"", id);
        add_statement_at(s, at_us,
                         (struct statement){.form = FORM_PROPOSE,
                                            .node = id,
                                            .name = scenario_add_text(s, name, (size_t)length)});
    }
}

/* Each node is asked for the keys that were used last. */
static void add_gets(struct scenario *s, const struct cluster_config *config, uint64_t at_us) {
    constexpr int KEYS_MAX = 3;
    uint32_t keys[KEYS_MAX], count = 0;
    for (size_t i = s->statement_count; i-- > 0 && count < KEYS_MAX;) {
        const struct statement *line = &s->statements[i];
        bool is_new = statement_has(line, TRAIT_KEY);
        for (uint32_t j = 0; j < count; j++) is_new = is_new && keys[j] != line->key;
        if (is_new) keys[count++] = line->key;
    }
    for (uint32_t i = 0; i < count; i++)
        for (node_id id = 1; id <= config->nodes; id++)
            add_statement_at(s, at_us,
                             (struct statement){.form = FORM_KV_GET, .node = id, .nth = keys[i]});
}

/* A lost write may show only once its node is up again, and it is read, or another write has taken its place. */
static void add_recovery(struct scenario *s, const struct node_impl *impl,
                         const struct cluster_config *config, uint64_t at_us) {
    const uint64_t elected_us = at_us + config->election_us_max + config->election_us_min;
    add_statement_at(s, at_us, (struct statement){.form = FORM_END_FAULTS});
    for (node_id id = 1; id <= config->nodes; id++)
        add_statement_at(s, at_us, (struct statement){.form = FORM_RESTART, .node = id});
    if (node_takes_commands(impl)) add_commands(s, config, elected_us);
    add_gets(s, config, elected_us);
    scenario_add(s, &(struct statement){.form = FORM_RUN, .time_us = config->election_us_max});
}

bool timed_scenario_convert(struct simulator *simulator, const struct cluster_config *config,
                            struct scenario *recording) {
    struct cluster_config fastest = *config;
    timed_faults_state(simulator, &fastest, recording);
    const uint64_t end_us = select_statements(recording);
    add_timed_head(recording, &fastest);
    if (scenario_find(recording, FORM_LIVENESS) == nullptr)
        add_recovery(recording, simulator->cluster->impl, config, end_us);
    else
        scenario_insert(recording, recording->statement_count - 1,
                        &(struct statement){.form = FORM_FINALLY_WORKLOAD});
    if (end_us == 0 || recording->has_failed) return false;
    timed_deliveries_rename(simulator, recording);
    return true;
}

static bool draws_nothing(const struct scenario *s) {
    const struct statement *cluster = scenario_find(s, FORM_CLUSTER);
    return shrink_is_timed(s) && cluster != nullptr && cluster->size == cluster->size_max &&
           scenario_find(s, FORM_FAULTS) == nullptr &&
           scenario_find(s, FORM_FAULTS_SWARM) == nullptr;
}

/* The passes need fixed times and nodes, and a last action that lets time pass. */
static bool is_converted(const struct scenario *s) {
    bool has_ended = false;
    if (!draws_nothing(s)) return false;
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        if (statement_has(line, TRAIT_ENDING) ||
            (line->form == FORM_NONE && line->clause == CLAUSE_PLAIN))
            continue;
        if (has_ended || statement_aliases(s, line) != 0 || statement_has(line, TRAIT_LET))
            return false;
        has_ended = line->form == FORM_RUN || line->form == FORM_LIVENESS;
        if (line->clause != CLAUSE_AT && !has_ended && !shrink_is_frame(line)) return false;
    }
    return has_ended && scenario_find(s, FORM_SEED) != nullptr;
}

static bool copy(const struct scenario *s, const char *node, struct scenario *out) {
    static struct scenario_errors errors;
    char *text = scenario_to_text(s);
    const bool is_copied = text != nullptr && scenario_parse(text, strlen(text), out, &errors);
    free(text);
    if (!is_copied) return false;
    scenario_remove(out, FORM_KEPT);
    scenario_remove(out, FORM_NODE);
    scenario_insert(out, 0,
                    &(struct statement){.form = FORM_NODE,
                                        .value = scenario_add_text(out, node, strlen(node))});
    return true;
}

bool timed_scenario_copy(const struct scenario *s, const char *node, struct scenario *out) {
    return is_converted(s) && copy(s, node, out);
}

/* The shrinker drops expectations, so one that takes time becomes a wait. */
bool timed_scenario_copy_written(const struct scenario *s, const char *node, uint64_t seed,
                                 struct scenario *out) {
    if (!draws_nothing(s) || !copy(s, node, out)) return false;
    for (struct statement *line = out->statements; line < out->statements + out->statement_count;
         line++)
        if (line->clause == CLAUSE_EXPECT && line->clause_us != 0) line->clause = CLAUSE_UNTIL;
    scenario_remove(out, FORM_SEED);
    scenario_insert(out, 0, &(struct statement){.form = FORM_SEED, .seed = seed});
    return true;
}

bool timed_scenario_copy_head(const struct scenario *recording, const struct cluster_config *config,
                              const char *node, struct scenario *out) {
    struct scenario head = *recording;
    head.statement_count = 0;
    while (head.statement_count < recording->statement_count &&
           head.statements[head.statement_count].clause == CLAUSE_PLAIN)
        head.statement_count++;
    if (!copy(&head, node, out)) return false;
    select_statements(out);
    add_timed_head(out, config);
    return true;
}
