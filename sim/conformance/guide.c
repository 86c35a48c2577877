/* guide.c - the advice at the end of `raftsim check-node`. */
#include "guide.h"

#include <string.h>

#include "host_flags.h"
#include "node_traits.h"
#include "observables.h"
#include "wording.h"

enum { WIDTH = 100 };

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
                          host_flag_fits(flag, node_declarations(impl)->variations);
        /* A requirement on pre-vote implies the capability. */
        bool is_implied = flag->supports & impl->supports;
        if (!is_feature || is_implied || host_flag_is_declared(flag, node_declarations(impl)))
            continue;
        struct text t = text_begin(spelled[count], sizeof spelled[count]);
        wording_add(&t, wording, flag->name);
        names[count++] = t.out;
    }
    print_list(out, "not declared, so not tested:", names, (UINT64_C(1) << count) - 1);
}

void guide_print(FILE *out, const struct node_impl *impl, enum level level) {
    static const struct {
        const char *reveals, *needs;
    } levels[] = {
        [LEVEL_CALLS] = {"only its calls", NULL},
        [LEVEL_ROLE] = {"its role", "report role, term, vote and leader in status()"},
        [LEVEL_LOG] = {"its role and log",
                       "report commit, base, base_term and last in status(), and add entry()"},
        [LEVEL_REPLICATION] =
            {"its role, log and replication",
             "report match and transfer in status(), and pass promises to send()"},
    };
    if (level == LEVEL_NODE_H) return;
    bool is_lowered = level < node_level(impl);
    fprintf(out, "level %d%s: the checks see %s\n", (int)level, is_lowered ? " (lowered)" : "",
            levels[level].reveals);
    print_checks(out, "checks that are off:", checks_off(impl, level));
    if (!node_traits(impl)->has_declarations) return;
    if (!is_lowered && level < LEVEL_REPLICATION) {
        enum level next = level + 1;
        fprintf(out, "  for level %d: %s\n", (int)next, levels[next].needs);
        print_checks(out, "that adds:", checks_off(impl, level) & ~checks_off(impl, next));
    }
    print_undeclared(out, impl);
}
