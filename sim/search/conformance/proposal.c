/* proposal.c - tries all capabilities together, and then the requirements for the node's own failures. */
#include "proposal.h"

#include <stdio.h>
#include <string.h>

#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/node_redeclared.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define DURABLE (HOST_NO_CRASHES | HOST_NO_POWER_LOSS)

/* A flag that needs no code. The other members say for which nodes it has a meaning. */
struct candidate {
    enum host_flag_kind kind;
    uint32_t bit;
    enum coverage_point evidence; /* A capability is untested unless runs reach this point often. */
    enum level level;
    uint32_t needs;       /* A capability. */
    uint32_t excluded_by; /* Any of these requirements. */
};

/* The most demanding come last: a failure that needs two flags is blamed on the later one. A flag follows the one that it needs. */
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
static_assert(COUNT(capabilities) + COUNT(concessions) <= PROPOSAL_RESULTS_MAX, "all have room");

uint32_t proposal_capabilities(void) {
    uint32_t set = 0;
    for (size_t i = 0; i < COUNT(capabilities); i++) set |= capabilities[i].bit;
    return set;
}

/* If a flag changes nothing but the draws, this many runs fail on one side only once in 32 trials. */
constexpr int SIGNIFICANT_RUNS = 5;

struct search {
    const struct trial_setup *setup;
    struct proposal *out;
    const struct candidate *tried[COUNT(capabilities)]; /* In the order of out->results. */
    uint32_t count;
    bool has_bare;   /* out->bare has run. */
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

static struct flag_trial trial_with(const struct search *s, uint32_t added, const char *purpose) {
    struct flag_trial t = {.setup = s->setup,
                           .flags = s->out->bare.flags,
                           .purpose = purpose,
                           .seeds = campaign_seeds(s->setup->campaign)};
    t.flags.bits[FLAG_CAPABILITY] |= added;
    return t;
}

/* ---- the node's own failures ---- */

static bool mostly_fails(const struct flag_trial *t) {
    return 2 * t->tally.failures > t->tally.runs;
}

/* Failing seeds are slow, so the trial ends once it is clear that most of them fail. */
static void run_bare(struct search *s) {
    constexpr int CLEAR_RUNS = 16;
    struct flag_trial *t = &s->out->bare;
    s->has_bare = true;
    while (!s->is_aborted && flag_trial_has_seeds_left(t)) {
        s->is_aborted = !flag_trial_run_seeds(t);
        if (t->tally.runs >= CLEAR_RUNS && 4 * t->tally.failures > 3 * t->tally.runs) break;
    }
    finding_table_sort(&t->findings);
    s->out->is_untested = mostly_fails(t);
    if (!s->is_aborted && !s->out->is_untested)
        s->is_aborted = !flag_trial_run_tests(t, FLAG_TRIAL_ALL_TESTS);
}

/* ---- capabilities ---- */

static bool is_added(uint64_t count, uint64_t usual) {
    return count >= (usual == 0 ? 1 : 2 * usual + SIGNIFICANT_RUNS);
}

static const struct finding_row *find_added(const struct search *s, const struct finding_table *now,
                                            const struct finding_table *bare) {
    for (size_t i = 0; i < now->count; i++) {
        const struct finding_row *row = &now->rows[i];
        if (finding_table_has(&s->out->erratic, row->signature)) continue;
        if (is_added(row->findings, finding_table_count(bare, row->signature))) return row;
    }
    return nullptr;
}

/* The result of trying some capabilities together. */
struct attempt {
    struct flag_result result; /* FLAG_PASSES, or the failure that they add, */
    uint64_t place;            /* and its first seed, or the number of its test. */
    struct tally tally;
    bool has_mostly_failed;
};

/* The tests run after the first seeds, which fail sooner, and before the others, which take longer. */
static void attempt(struct search *s, uint32_t added, struct attempt *out) {
    constexpr int SEEDS_BEFORE_TESTS = 32;
    const struct flag_trial *bare = &s->out->bare;
    char purpose[40];
    snprintf(purpose, sizeof purpose, "trying %d flags", __builtin_popcount(added));
    struct flag_trial t = trial_with(s, added, purpose);
    const struct finding_row *row = nullptr;
    bool has_tested = false;
    *out = (struct attempt){0};
    while (row == nullptr && !s->is_aborted && flag_trial_has_seeds_left(&t)) {
        s->is_aborted = !flag_trial_run_seeds(&t);
        finding_table_sort(&t.findings);
        row = find_added(s, &t.findings, &bare->findings);
        if (row != nullptr) name_failure(&out->result, FLAG_FAILS, row, t.tally.runs);
        const bool is_due = t.tally.runs >= SEEDS_BEFORE_TESTS || !flag_trial_has_seeds_left(&t);
        if (row != nullptr || s->is_aborted || has_tested || !is_due) continue;
        has_tested = true;
        s->is_aborted = !flag_trial_run_tests(&t, FLAG_TRIAL_ALL_TESTS);
        row = find_added(s, &t.tests, &bare->tests);
        if (row != nullptr) name_failure(&out->result, FLAG_FAILS, row, 0);
    }
    if (row != nullptr) out->place = row->first_seed;
    out->tally = t.tally;
    out->has_mostly_failed = mostly_fails(&t);
    flag_trial_free(&t);
}

static const char bisecting[] = "finding the flag that causes a failure";

/* Runs only the seed or the test that has failed. */
static bool fails_in_place(struct search *s, uint32_t added, const struct attempt *failed) {
    struct flag_trial t = trial_with(s, added, bisecting);
    if (s->is_aborted) return false;
    if (failed->result.seeds > 0) {
        t.skipped = failed->place - s->setup->campaign->first;
        t.seeds = 1;
        s->is_aborted = !flag_trial_run_seeds(&t);
    } else {
        s->is_aborted = !flag_trial_run_tests(&t, failed->place);
    }
    const bool has_failed =
        t.tests.count > 0 || finding_table_has(&t.findings, failed->result.failure);
    flag_trial_free(&t);
    return has_failed;
}

/* A flag changes what each seed does, so a failure that leaves its seed may occur in another one. This
 * tries as many seeds as should have it four times. A failure that the bare node has too needs all. */
static bool adds_failure(struct search *s, uint32_t added, const struct attempt *failed) {
    const struct flag_result *r = &failed->result;
    const uint64_t usual = finding_table_count(&s->out->bare.findings, r->failure);
    bool has_failed = usual == 0 && fails_in_place(s, added, failed);
    if (has_failed || r->seeds == 0) return has_failed;
    struct flag_trial t = trial_with(s, added, bisecting);
    const uint64_t enough = 4 * (r->seeds / r->runs + 1);
    if (usual == 0 && enough < t.seeds) t.seeds = enough;
    while (!has_failed && !s->is_aborted && flag_trial_has_seeds_left(&t)) {
        s->is_aborted = !flag_trial_run_seeds(&t);
        has_failed = is_added(finding_table_count(&t.findings, r->failure), usual);
    }
    flag_trial_free(&t);
    return has_failed;
}

/* Returns those of the first `count` capabilities that are still to be tried, and do not need one that
 * is not. One that the node declares stays without evidence for it. */
static uint32_t survivors(const struct search *s, uint32_t count) {
    const capability_set declared = node_facts(s->setup->campaign->impl)->capabilities;
    uint32_t set = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct candidate *c = s->tried[i];
        const enum flag_answer answer = s->out->results[i].answer;
        const uint32_t present = set | s->out->bare.flags.bits[FLAG_CAPABILITY];
        const bool is_kept = answer == FLAG_UNEXERCISED && (declared & c->bit);
        if ((answer == FLAG_PASSES || is_kept) && (present & c->needs) == c->needs) set |= c->bit;
    }
    return set;
}

/* Returns the least count of survivors() that adds the failure. The last of them is its cause. */
static uint32_t bisect(struct search *s, const struct attempt *failed) {
    uint32_t low = s->has_bare ? 1 : 0, high = s->count;
    while (low < high) {
        const uint32_t middle = (low + high) / 2, set = survivors(s, middle);
        const bool has_passed = low > 0 && set == survivors(s, low - 1);
        if (set == survivors(s, high) || (!has_passed && adds_failure(s, set, failed)))
            high = middle;
        else low = middle + 1;
    }
    return high;
}

/* The failure has occurred without the flags from `first` on. Any of them that was rejected for it has
 * only changed the run, and is tried again. */
static void acquit(struct search *s, uint32_t first, const char *failure) {
    for (struct flag_result *r = s->out->results + first; r < s->out->results + s->count; r++)
        if (strcmp(r->failure, failure) == 0) *r = (struct flag_result){.flag = r->flag};
}

/* Each outcome keeps the next attempt from ending in the same way. */
static void find_cause(struct search *s, const struct attempt *failed) {
    struct flag_result result = failed->result;
    if (!fails_in_place(s, survivors(s, s->count), failed)) {
        finding_table_add(&s->out->erratic, result.failure, failed->place);
        acquit(s, 0, result.failure);
        return;
    }
    const uint32_t count = bisect(s, failed);
    acquit(s, count, result.failure);
    if (count == 0) {
        run_bare(s);
        return;
    }
    result.flag = s->out->results[count - 1].flag;
    s->out->results[count - 1] = result;
}

/* Removes capabilities until the others pass together, and that trial has exercised each of them. A trial
 * that fails usually ends after a few seeds. */
static uint32_t find_passing(struct search *s) {
    while (!s->is_aborted && !s->out->is_untested) {
        const uint32_t set = survivors(s, s->count);
        struct attempt a;
        if (set == 0) break;
        attempt(s, set, &a);
        if (a.result.answer == FLAG_FAILS) {
            find_cause(s, &a);
            continue;
        }
        if (a.has_mostly_failed && !s->has_bare) run_bare(s);
        for (uint32_t i = 0; i < s->count; i++)
            if ((set & s->tried[i]->bit) &&
                a.tally.counts[s->tried[i]->evidence] < SIGNIFICANT_RUNS)
                s->out->results[i].answer = FLAG_UNEXERCISED;
        if (survivors(s, s->count) == set) return set;
    }
    if (!s->has_bare) run_bare(s);
    return 0;
}

/* A capability that the node declares stays, unless there is evidence against it. */
static void try_capabilities(struct search *s) {
    struct proposal *p = s->out;
    for (uint32_t i = 0; i < s->count; i++)
        p->results[i] = (struct flag_result){
            .flag = host_flag_find(FLAG_CAPABILITY, s->tried[i]->bit), .answer = FLAG_PASSES};
    const uint32_t passing = find_passing(s);
    if (p->is_untested) return;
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

/* Another variant is the same failure. */
static bool has_any_variant(const struct finding_table *t, const char *signature) {
    const size_t length = signature_base_length(signature);
    for (size_t i = 0; i < t->count; i++)
        if (signature_base_length(t->rows[i].signature) == length &&
            memcmp(t->rows[i].signature, signature, length) == 0)
            return true;
    return false;
}

/* Returns the first of the `open` failures that is too frequent to be missing from `now` by chance. */
static struct finding_row *find_hidden(const struct finding_table *open,
                                       const struct finding_table *now) {
    for (size_t i = 0; i < open->count; i++)
        if (open->rows[i].findings >= SIGNIFICANT_RUNS &&
            !has_any_variant(now, open->rows[i].signature))
            return &open->rows[i];
    return nullptr;
}

/* A failure also disappears if the runs end earlier in another one, so more seeds must pass too. The
 * failures that the flag hides are closed, so that no further flag is suggested for them. */
static void try_concession(struct search *s, const struct candidate *c,
                           struct finding_table *open) {
    const struct flag_trial *bare = &s->out->bare;
    struct flag_result result = {.flag = host_flag_find(c->kind, c->bit)};
    char purpose[80];
    snprintf(purpose, sizeof purpose, "trying whether %s hides a failure", result.flag->name);
    struct flag_trial t = trial_with(s, 0, purpose);
    t.seeds = bare->tally.runs;
    t.flags.bits[c->kind] |= c->bit;
    if ((bare->flags.bits[c->kind] & c->bit) || !applies(s->setup, c, t.flags) ||
        node_redeclare(s->setup->campaign->impl, t.flags) == nullptr)
        return;
    while (!s->is_aborted && flag_trial_has_seeds_left(&t) &&
           find_hidden(open, &t.findings) != nullptr)
        s->is_aborted = !flag_trial_run_seeds(&t);
    struct finding_row *row = find_hidden(open, &t.findings);
    if (row != nullptr && t.flawed_runs + SIGNIFICANT_RUNS <= bare->flawed_runs) {
        name_failure(&result, FLAG_HIDES, row, t.tally.runs);
        s->out->results[s->out->count++] = result;
        for (; row != nullptr; row = find_hidden(open, &t.findings)) row->findings = 0;
    }
    flag_trial_free(&t);
}

/* A conformance test is no evidence, because any flag may change its one run. */
static void try_concessions(struct search *s) {
    struct finding_table open = finding_table_copy(&s->out->bare.findings);
    for (size_t i = 0; i < COUNT(concessions); i++) try_concession(s, &concessions[i], &open);
    finding_table_free(&open);
}

/* ---- both ---- */

bool proposal_find(const struct trial_setup *setup, struct proposal *out) {
    const struct host_flag_set declared = node_facts(setup->campaign->impl)->written;
    struct host_flag_set most = declared;
    struct search s = {.setup = setup, .out = out};
    *out = (struct proposal){.bare.flags = declared, .flags = declared};
    out->bare = trial_with(&s, 0, "trying the node without the flags");
    for (const struct candidate *c = capabilities; c < capabilities + COUNT(capabilities); c++) {
        if (!applies(setup, c, most)) continue;
        s.tried[s.count++] = c;
        most.bits[FLAG_CAPABILITY] |= c->bit;
        out->bare.flags.bits[FLAG_CAPABILITY] &= ~c->bit;
    }
    try_capabilities(&s);
    try_concessions(&s);
    return !s.is_aborted;
}

void proposal_free(struct proposal *p) {
    flag_trial_free(&p->bare);
    finding_table_free(&p->erratic);
}
