/* guide.c - the advice at the end of `raftsim check-node`. */
#include "guide.h"

#include <string.h>

#include "check/rules/observables.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/wording.h"
#include "node/host/host_flags.h"
#include "proposal.h"

constexpr int WIDTH = 100;

static const struct {
    const char *reveals, *needs;
} levels[] = {
    [LEVEL_CALLS] = {"only its calls", nullptr},
    [LEVEL_ROLE] = {"its role", "report role, term, vote and leader in status()"},
    [LEVEL_LOG] = {"its role and log",
                   "report commit, base, base_term and last in status(), and add entry()"},
    [LEVEL_REPLICATION] = {"its role, log and replication",
                           "report match and transfer in status(), and pass promises to send()"},
};

/* ---- all that is off ---- */

/* Prints the items that `set` selects after the title, in indented lines. */
static void print_list(FILE *out, const char *title, const char *const *items, uint64_t set) {
    if (set == 0) return;
    size_t column = (size_t)fprintf(out, "  %s", title);
    for (; set != 0; set &= set - 1) {
        const char *item = items[__builtin_ctzll(set)];
        if (column + strlen(item) + 2 > WIDTH) column = (size_t)fprintf(out, "\n   ") - 1;
        column += (size_t)fprintf(out, " %s%s", item, (set & (set - 1)) != 0 ? "," : "\n");
    }
}

static void print_checks(FILE *out, const char *title, check_set set) {
    const char *names[CHECK_COUNT];
    for (int i = 0; i < CHECK_COUNT; i++) names[i] = check_table[i].name;
    print_list(out, title, names, set);
}

static check_set checks_off(const struct node_impl *impl, enum level level) {
    struct rules_off off = rules_off_for(impl, level);
    return rules_off_checks(&off);
}

/* The summary names the faults that are off, because a setting can also turn them on. */
static void print_undeclared(FILE *out, const struct node_impl *impl) {
    char spelled[32][64];
    const char *names[32];
    enum wording wording = wording_of(impl->name);
    uint32_t count = 0;
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++) {
        bool is_feature = flag->kind == FLAG_CAPABILITY && !flag->is_fault &&
                          flag->mixing != MIXING_OWN &&
                          host_flag_fits(flag, node_facts(impl)->variations);
        if (!is_feature || node_has(impl, flag->bit)) continue;
        struct text t = text_begin(spelled[count], sizeof spelled[count]);
        wording_add(&t, wording, flag->name);
        names[count++] = t.out;
    }
    print_list(out, "not declared, so not tested:", names, (UINT64_C(1) << count) - 1);
}

/* The levels and features above level 0 are those of commands. */
static bool can_reveal_more(const struct node_impl *impl) {
    return node_facts(impl)->has_declarations && !node_is_store(impl);
}

void guide_print(FILE *out, const struct node_impl *impl, enum level level) {
    if (level == LEVEL_NODE_H) return;
    bool is_lowered = level < node_level(impl);
    fprintf(out, "level %d%s: the checks see %s\n", (int)level, is_lowered ? " (lowered)" : "",
            levels[level].reveals);
    print_checks(out, "checks that are off:", checks_off(impl, level));
    if (!can_reveal_more(impl)) return;
    if (!is_lowered && level < LEVEL_REPLICATION) {
        enum level next = level + 1;
        fprintf(out, "  for level %d: %s\n", (int)next, levels[next].needs);
        print_checks(out, "that adds:", checks_off(impl, level) & ~checks_off(impl, next));
    }
    print_undeclared(out, impl);
}

/* ---- the next step ---- */

static void add_level(struct text *out, const struct node_impl *impl, enum level level) {
    const int count = __builtin_popcountll(checks_off(impl, level) & ~checks_off(impl, level + 1));
    text_add(out, "%s; that is level %d", levels[level + 1].needs, (int)level + 1);
    if (count > 0) text_add(out, ", with %d more check%s", count, count == 1 ? "" : "s");
}

/* These are the features in which real libraries have most of their bugs. */
static bool add_feature(struct text *out, const struct node_impl *impl) {
    static const struct {
        uint32_t bit, excluded_by;
        const char *name;
    } features[] = {{HOST_SNAPSHOTS, 0, "snapshots"},
                    {HOST_MEMBERSHIP, HOST_NO_CRASHES, "membership changes"},
                    {HOST_READS, 0, "reads without a log entry"},
                    {HOST_TRANSFERS, 0, "leadership transfers"}};
    for (size_t i = 0; i < sizeof features / sizeof features[0]; i++) {
        if (node_has(impl, features[i].bit) || node_requires(impl, features[i].excluded_by))
            continue;
        text_add(out, "if your Raft has %s, connect them and declare ", features[i].name);
        wording_add(out, wording_of(impl->name),
                    host_flag_find(FLAG_CAPABILITY, features[i].bit)->name);
        return true;
    }
    return false;
}

/* Level 2 comes first, because most checks and some features need it. Then comes what costs no code. */
void guide_add_next(struct text *out, const struct node_impl *impl, enum level level,
                    const char *propose) {
    if (!can_reveal_more(impl) || level < node_level(impl)) return;
    if (wording_of(impl->name) == WORDING_LAB) return; /* A student declares nothing. */
    if (level >= LEVEL_LOG && !node_has(impl, proposal_capabilities())) {
        text_add(out, "find the flags that need no code: %s", propose);
        return;
    }
    if (level >= LEVEL_LOG && add_feature(out, impl)) return;
    if (level < LEVEL_REPLICATION) add_level(out, impl, level);
}
