/* proposal.c - tries all capabilities together, and then the requirements one by one. */
#include "proposal.h"

#include <stdio.h>
#include <string.h>

#include "needs.h"
#include "node_redeclared.h"
#include "node_suite.h"
#include "node_traits.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define DURABLE (HOST_NO_CRASHES | HOST_NO_POWER_LOSS)

/* A flag that needs no code. The other members say for which nodes it has a meaning. */
struct candidate {
    enum host_flag_kind kind;
    uint32_t bit;
    enum coverage_point evidence; /* A capability is untested unless some run reaches this point. */
    enum level level;
    uint32_t needs;       /* A capability. */
    uint32_t excluded_by; /* Any of these requirements. */
};

/* The most demanding come last, because they are blamed in doubt. A flag follows the one that it needs. */
static const struct candidate capabilities[] = {
#define ROW(flag, point, ...) {FLAG_CAPABILITY, HOST_##flag, COVERAGE_##point, __VA_ARGS__}
    ROW(TIMER_RESETS, ELECTION, .level = LEVEL_LOG),
    ROW(PROMPT_REPLICATION, COMMIT, .level = LEVEL_LOG),
    ROW(REPEATED_READS, READ_REPEATED, .needs = HOST_READS),
    ROW(AT_MOST_ONCE, DUPLICATE, .excluded_by = HOST_ORDERED_LINKS),
    ROW(STRICT_NAMES, CRASH, .excluded_by = DURABLE),
    ROW(GARBAGE, WRITE_LOST, .excluded_by = DURABLE),
    ROW(FILE_ERRORS, WRITE_FAILED, .excluded_by = HOST_NO_CRASHES),
    ROW(LASTING_ERRORS, WRITE_FAILED, .needs = HOST_FILE_ERRORS, .excluded_by = HOST_NO_CRASHES),
    ROW(SLOW_READS, SNAPSHOT_INSTALLED, .needs = HOST_SNAPSHOTS),
    ROW(FILE_CORRUPTION, CORRUPTED, .excluded_by = HOST_NO_CRASHES),
    ROW(WIPES, CRASH, .level = LEVEL_LOG, .excluded_by = HOST_NO_CRASHES),
    ROW(HUNG_DISKS, OUTSIDE_HUNG, .needs = HOST_CHECK_QUORUM),
    ROW(ENDS_COMMANDS, REFUSED, .level = LEVEL_CALLS),
    ROW(ENDS_READS, TRY_READ, .needs = HOST_READS),
    ROW(ENDS_TRANSFERS, TRY_TRANSFER, .needs = HOST_TRANSFERS),
    ROW(ENDS_CHANGES, TRY_CHANGE, .needs = HOST_MEMBERSHIP),
#undef ROW
};

/* A failure is attributed to the first of these that hides it, so those that give up least come first. */
static const struct candidate concessions[] = {
    {FLAG_VARIATION, HOST_MEMBERS_ON_APPLY, .needs = HOST_MEMBERSHIP},
    {FLAG_VARIATION, HOST_FORWARDS, .level = LEVEL_CALLS},
    {FLAG_REQUIREMENT, HOST_NO_CREATION_CRASH, .excluded_by = HOST_NO_CRASHES},
    {FLAG_REQUIREMENT, HOST_TWO_VOTERS, .level = LEVEL_CALLS},
    {FLAG_REQUIREMENT, HOST_FRESH_IDS, .needs = HOST_MEMBERSHIP},
    {FLAG_REQUIREMENT, HOST_EQUAL_OPTIONS, .needs = HOST_CHECK_QUORUM},
    {FLAG_REQUIREMENT, HOST_EQUAL_PRE_VOTE, .needs = HOST_PRE_VOTE},
    {FLAG_REQUIREMENT, HOST_ALWAYS_PRE_VOTE, .needs = HOST_PRE_VOTE},
    {FLAG_REQUIREMENT, HOST_ORDERED_LINKS, .level = LEVEL_CALLS},
    {FLAG_REQUIREMENT, HOST_NO_POWER_LOSS, .excluded_by = HOST_NO_CRASHES},
    {FLAG_REQUIREMENT, HOST_NO_CRASHES, .level = LEVEL_CALLS},
};
_Static_assert(COUNT(capabilities) + COUNT(concessions) <= PROPOSAL_RESULTS_MAX, "all have room");

uint32_t proposal_capabilities(void) {
    uint32_t set = 0;
    for (size_t i = 0; i < COUNT(capabilities); i++) set |= capabilities[i].bit;
    return set;
}

/* If a flag changes nothing but the draws, this many runs fail on one side only once in 32 trials. */
enum { SIGNIFICANT_RUNS = 5 };

struct search {
    const struct trial_setup *setup;
    struct proposal *out;
    const struct candidate *tried[COUNT(capabilities)]; /* In the order of out->results. */
    uint32_t count;
    bool is_aborted; /* By Ctrl-C or an error. */
};

static bool applies(const struct trial_setup *setup, const struct candidate *c,
                    struct host_flag_set flags) {
    const struct cluster_config config = {.observe = setup->observe};
    return needs_level(setup->campaign->impl, &config) >= c->level &&
           (flags.bits[FLAG_CAPABILITY] & c->needs) == c->needs &&
           host_flag_fits(host_flag_find(c->kind, c->bit), flags.bits[FLAG_VARIATION]) &&
           (flags.bits[FLAG_REQUIREMENT] & c->excluded_by) == 0;
}

static void name_failure(struct flag_result *r, enum flag_answer answer,
                         const struct finding_row *row, uint64_t seeds) {
    r->answer = answer;
    snprintf(r->failure, sizeof r->failure, "%s", row->signature);
    r->runs = row->findings;
    r->seeds = seeds;
}

/* ---- capabilities ---- */

static const struct finding_row *find_added(const struct finding_table *now,
                                            const struct finding_table *before) {
    for (size_t i = 0; i < now->count; i++) {
        const struct finding_row *row = &now->rows[i];
        uint64_t usual = finding_table_count(before, row->signature);
        if (usual == 0 || row->findings >= 2 * usual + SIGNIFICANT_RUNS) return row;
    }
    return NULL;
}

/* The result of trying some capabilities together. */
struct attempt {
    struct flag_result result; /* FLAG_PASSES, or the failure that they add, */
    uint64_t place;            /* and its first seed, or the number of its test. */
    struct tally tally;
};

static struct flag_trial trial_with(const struct search *s, uint32_t added) {
    struct flag_trial t = {.setup = s->setup, .flags = s->out->first.flags};
    t.flags.bits[FLAG_CAPABILITY] |= added;
    return t;
}

static void attempt(struct search *s, uint32_t added, struct attempt *out) {
    const struct flag_trial *first = &s->out->first;
    struct flag_trial t = trial_with(s, added);
    const struct finding_row *row = NULL;
    while (row == NULL && !s->is_aborted && flag_trial_has_seeds_left(&t)) {
        s->is_aborted = !flag_trial_run_seeds(&t);
        finding_table_sort(&t.findings);
        row = find_added(&t.findings, &first->findings);
    }
    const bool is_of_seeds = row != NULL;
    if (!is_of_seeds && !s->is_aborted) {
        s->is_aborted = !flag_trial_run_tests(&t, FLAG_TRIAL_ALL_TESTS);
        row = find_added(&t.tests, &first->tests);
    }
    *out = (struct attempt){.place = row != NULL ? row->first_seed : 0, .tally = t.tally};
    if (row != NULL) name_failure(&out->result, FLAG_FAILS, row, is_of_seeds ? t.tally.runs : 0);
    flag_trial_free(&t);
}

/* Runs only the seed or the test that has failed. */
static bool fails_again(struct search *s, uint32_t added, const struct attempt *failed) {
    struct campaign campaign = *s->setup->campaign;
    struct trial_setup setup = *s->setup;
    struct flag_trial t = trial_with(s, added);
    if (s->is_aborted) return false;
    campaign.first = campaign.last = failed->place;
    setup.campaign = &campaign;
    t.setup = &setup;
    s->is_aborted = failed->result.seeds > 0 ? !flag_trial_run_seeds(&t)
                                             : !flag_trial_run_tests(&t, failed->place);
    const bool has_failed =
        t.tests.count > 0 || finding_table_has(&t.findings, failed->result.failure);
    flag_trial_free(&t);
    return has_failed;
}

/* Returns the set without the capabilities that need one that it lacks. */
static uint32_t usable(const struct search *s, uint32_t set) {
    for (uint32_t i = 0; i < s->count; i++) {
        const uint32_t needs = s->tried[i]->needs;
        if (((set | s->out->first.flags.bits[FLAG_CAPABILITY]) & needs) != needs)
            set &= ~s->tried[i]->bit;
    }
    return set;
}

static uint32_t survivors(const struct search *s) {
    uint32_t set = 0;
    for (uint32_t i = 0; i < s->count; i++)
        if (s->out->results[i].answer == FLAG_PASSES) set |= s->tried[i]->bit;
    return usable(s, set);
}

/* Returns the capabilities that the failure needs. That leaves its cause, and any other flag that merely
 * changes the run. If it needs none, the flags have only made it more frequent. */
static uint32_t find_suspects(struct search *s, uint32_t set, const struct attempt *failed) {
    uint32_t needed = set;
    for (uint32_t i = s->count; i-- > 0;) {
        const uint32_t fewer = usable(s, needed & ~s->tried[i]->bit);
        if (fewer != needed && fails_again(s, fewer, failed)) needed = fewer;
    }
    return needed != 0 ? needed : set;
}

static void reject(struct search *s, uint32_t index, struct flag_result reason) {
    reason.flag = s->out->results[index].flag;
    s->out->results[index] = reason;
}

/* Rejects one of the suspects: the first that fails alone, or else the last that is not declared. */
static void blame(struct search *s, uint32_t suspects, const struct attempt *failed) {
    const uint32_t undeclared =
        suspects & ~node_declarations(s->setup->campaign->impl)->capabilities;
    struct flag_result reason = failed->result;
    uint32_t last = 0;
    for (uint32_t i = 0; i < s->count; i++) {
        const struct candidate *c = s->tried[i];
        struct attempt alone = *failed;
        if (!(suspects & c->bit)) continue;
        if (suspects != c->bit) attempt(s, c->bit | c->needs, &alone);
        if (alone.result.answer == FLAG_FAILS) {
            reject(s, i, alone.result);
            return;
        }
        if (undeclared == 0 || (undeclared & c->bit)) last = i;
    }
    reason.answer = FLAG_FAILS_WITH_OTHERS;
    reject(s, last, reason);
}

/* Removes capabilities until the others pass together, and that trial has exercised each of them. A trial
 * that fails usually ends after a few seeds. */
static uint32_t find_passing(struct search *s) {
    for (uint32_t set; (set = survivors(s)) != 0 && !s->is_aborted;) {
        struct attempt a;
        attempt(s, set, &a);
        if (a.result.answer == FLAG_FAILS) {
            blame(s, find_suspects(s, set, &a), &a);
            continue;
        }
        for (uint32_t i = 0; i < s->count; i++)
            if ((set & s->tried[i]->bit) && a.tally.counts[s->tried[i]->evidence] == 0)
                s->out->results[i].answer = FLAG_UNEXERCISED;
        if (survivors(s) == set) return set;
    }
    return 0;
}

/* A capability that the node declares stays, unless there is evidence against it. */
static void try_capabilities(struct search *s) {
    struct proposal *p = s->out;
    for (uint32_t i = 0; i < s->count; i++)
        p->results[i] = (struct flag_result){
            .flag = host_flag_find(FLAG_CAPABILITY, s->tried[i]->bit), .answer = FLAG_PASSES};
    const uint32_t passing = find_passing(s);
    uint32_t *proposed = &p->flags.bits[FLAG_CAPABILITY];
    for (uint32_t i = 0; i < s->count; i++) {
        const struct candidate *c = s->tried[i];
        const struct flag_result result = p->results[i];
        const bool is_untried = result.answer == FLAG_PASSES && !(passing & c->bit);
        const bool has_failed = result.failure[0] != 0 || (*proposed & c->needs) != c->needs;
        *proposed = has_failed ? *proposed & ~c->bit : *proposed | (passing & c->bit);
        if (!is_untried) p->results[p->count++] = result;
    }
}

/* ---- requirements and variations ---- */

/* Returns the first of the `open` failures that has occurred at least that often, and is not in `now`. */
static struct finding_row *find_hidden(const struct finding_table *open, uint64_t least,
                                       const struct finding_table *now) {
    for (size_t i = 0; i < open->count; i++)
        if (open->rows[i].findings >= least && !finding_table_has(now, open->rows[i].signature))
            return &open->rows[i];
    return NULL;
}

/* Names the first hidden failure, and closes all of them, so that no further flag is suggested for them. */
static void close_hidden(struct finding_table *open, uint64_t least,
                         const struct finding_table *now, uint64_t seeds, struct flag_result *r) {
    for (struct finding_row *row; (row = find_hidden(open, least, now)) != NULL; row->findings = 0)
        if (r->failure[0] == 0) name_failure(r, FLAG_HIDES, row, seeds);
}

static void try_concession(struct search *s, const struct candidate *c, struct flag_trial *open) {
    struct flag_trial t = {.setup = s->setup, .flags = open->flags};
    struct flag_result result = {.flag = host_flag_find(c->kind, c->bit)};
    t.flags.bits[c->kind] |= c->bit;
    if ((open->flags.bits[c->kind] & c->bit) || !applies(s->setup, c, t.flags) ||
        node_redeclare(s->setup->campaign->impl, t.flags) == NULL)
        return;
    while (!s->is_aborted && flag_trial_has_seeds_left(&t) &&
           find_hidden(&open->findings, SIGNIFICANT_RUNS, &t.findings) != NULL)
        s->is_aborted = !flag_trial_run_seeds(&t);
    close_hidden(&open->findings, SIGNIFICANT_RUNS, &t.findings, t.tally.runs, &result);
    if (!s->is_aborted && find_hidden(&open->tests, 1, &t.tests) != NULL)
        s->is_aborted = !flag_trial_run_tests(&t, FLAG_TRIAL_ALL_TESTS);
    close_hidden(&open->tests, 1, &t.tests, 0, &result);
    if (result.failure[0] != 0) s->out->results[s->out->count++] = result;
    flag_trial_free(&t);
}

static void try_concessions(struct search *s) {
    const struct flag_trial *first = &s->out->first;
    struct flag_trial open = {.flags = first->flags,
                              .findings = finding_table_copy(&first->findings),
                              .tests = finding_table_copy(&first->tests)};
    /* Any flag changes the one seed of this test, which may then pass by chance. */
    for (size_t i = 0; i < open.tests.count; i++)
        if (strcmp(node_suite[open.tests.rows[i].first_seed].name, "faults") == 0)
            open.tests.rows[i].findings = 0;
    for (size_t i = 0; i < COUNT(concessions); i++) try_concession(s, &concessions[i], &open);
    flag_trial_free(&open);
}

/* ---- both ---- */

bool proposal_find(const struct trial_setup *setup, struct proposal *out) {
    const struct host_flag_set declared = host_flags_of(node_declarations(setup->campaign->impl));
    struct host_flag_set most = declared;
    struct search s = {.setup = setup, .out = out};
    struct flag_trial *first = &out->first;
    *out = (struct proposal){.first = {.setup = setup, .flags = declared}, .flags = declared};
    for (const struct candidate *c = capabilities; c < capabilities + COUNT(capabilities); c++) {
        if (!applies(setup, c, most)) continue;
        s.tried[s.count++] = c;
        most.bits[FLAG_CAPABILITY] |= c->bit;
        first->flags.bits[FLAG_CAPABILITY] &= ~c->bit;
    }
    if (!flag_trial_run_tests(first, FLAG_TRIAL_ALL_TESTS)) return false;
    while (flag_trial_has_seeds_left(first))
        if (!flag_trial_run_seeds(first)) return false;
    finding_table_sort(&first->findings);
    out->is_untested = 2 * first->tally.failures > first->tally.runs;
    if (!out->is_untested) try_capabilities(&s);
    try_concessions(&s);
    return !s.is_aborted;
}
