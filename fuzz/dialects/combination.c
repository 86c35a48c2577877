/* combination.c - turns names of dialects into a node of host.h, and prints the table. */
#include "base/common/text.h"
#include "dialect.h"

/* ---- sets of dialects: one flag for each row ---- */

static bool is_listed(const char *list, const char *name) {
    for (size_t length; list != nullptr && *list != 0; list += length + (list[length] != 0)) {
        length = strcspn(list, " ");
        if (length == strlen(name) && strncmp(list, name, length) == 0) return true;
    }
    return false;
}

static bool implies(const struct dialect *d, const struct dialect *other) {
    return d == other || is_listed(d->includes, other->name);
}

/* Two dialects also conflict through those that they include. */
static bool are_in_conflict(const struct dialect *one, const struct dialect *other) {
    const struct dialect *end = dialect_table + dialect_count;
    for (const struct dialect *a = dialect_table; a < end; a++)
        for (const struct dialect *b = dialect_table; b < end && implies(one, a); b++)
            if (implies(other, b) &&
                (is_listed(a->conflicts, b->name) || is_listed(b->conflicts, a->name)))
                return true;
    return false;
}

static const struct dialect *find(const char *name, size_t length, struct text *problem) {
    for (const struct dialect *d = dialect_table; d < dialect_table + dialect_count; d++)
        if (strlen(d->name) == length && strncmp(d->name, name, length) == 0) return d;
    text_add(problem,
             "'%.*s' is no state machine of 'raftsim list machines', and no dialect:", (int)length,
             name);
    for (size_t i = 0; i < dialect_count; i++)
        text_add(problem, "%s %s", i > 0 ? "," : "", dialect_table[i].name);
    return nullptr;
}

static void add_conflicts(struct text *t, const struct dialect *d) {
    for (size_t i = 0; i < dialect_count; i++)
        if (are_in_conflict(d, &dialect_table[i])) text_add(t, " %s", dialect_table[i].name);
}

static bool choose(const char *names, bool is_chosen[DIALECTS_MAX], struct text *problem) {
    for (size_t length; *names != 0; names += length + (names[length] != 0)) {
        length = strcspn(names, "+");
        const struct dialect *d = find(names, length, problem);
        if (d == nullptr) return false;
        for (size_t i = 0; i < dialect_count; i++) {
            if (!is_chosen[i] || !are_in_conflict(d, &dialect_table[i])) continue;
            text_add(problem, "the dialects %s and %s cannot be combined; %s conflicts with:",
                     dialect_table[i].name, d->name, d->name);
            add_conflicts(problem, d);
            return false;
        }
        for (size_t i = 0; i < dialect_count; i++) is_chosen[i] |= implies(d, &dialect_table[i]);
    }
    return true;
}

/* ---- nodes ---- */

static void declare(struct host_impl *impl, const struct dialect *d) {
    impl->capabilities &= ~d->removes;
    impl->requirements |= d->requirements;
    impl->variations |= d->variations;
    if (d->hooks != nullptr && d->hooks->declare != nullptr) d->hooks->declare(impl);
}

static const struct host_impl *wrap(const struct host_impl *core, const char *names,
                                    dialects_container *container, struct node_problem *problem) {
    struct text t = text_begin(problem->text, sizeof problem->text);
    bool is_chosen[DIALECTS_MAX] = {false};
    if (!choose(names, is_chosen, &t)) return nullptr;
    struct combination *c = calloc(1, sizeof *c);
    if (c == nullptr) abort();
    c->impl = *core;
    c->core = core;
    for (size_t i = 0; i < dialect_count; i++) {
        if (!is_chosen[i]) continue;
        c->dialects[c->count++] = &dialect_table[i];
        declare(&c->impl, &dialect_table[i]);
    }
    wrapper_install(&c->impl, container);
    return &c->impl;
}

/* ---- the list ---- */

static void print_list(FILE *out, const char *key, const char *list) {
    if (list != nullptr && *list != 0) fprintf(out, "  %s: %s\n", key, list + (*list == ' '));
}

/* The capabilities that only some mutants need. The others turn checks off, which a run reports. */
static void add_lacks(struct text *t, const struct dialect *d) {
    static const struct {
        uint32_t flag;
        const char *name;
    } flags[] = {{HOST_SNAPSHOTS, "snapshots"},
                 {HOST_MEMBERSHIP, "membership"},
                 {HOST_READS, "reads"},
                 {HOST_TRANSFERS, "transfers"},
                 {HOST_SESSIONS, "sessions"},
                 {HOST_PRE_VOTE, "pre-vote"},
                 {HOST_CHECK_QUORUM, "check-quorum"},
                 {HOST_FILE_ERRORS, "file-errors"},
                 {HOST_FILE_CORRUPTION, "file-corruption"},
                 {HOST_HUNG_DISKS, "hung-disks"}};
    struct host_impl impl = {.capabilities = UINT32_MAX};
    bool needs_log = false;
    for (size_t i = 0; i < dialect_count; i++) {
        if (!implies(d, &dialect_table[i])) continue;
        declare(&impl, &dialect_table[i]);
        needs_log |= dialect_table[i].needs_log;
    }
    if (needs_log) text_add(t, " storage-files");
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++)
        if (!(impl.capabilities & flags[i].flag)) text_add(t, " %s", flags[i].name);
    if (impl.requirements & HOST_ORDERED_LINKS) text_add(t, " unordered-links");
    if (impl.requirements & HOST_NO_CRASHES) text_add(t, " crashes");
    if (impl.requirements & (HOST_NO_CRASHES | HOST_NO_POWER_LOSS)) text_add(t, " power-loss");
}

/* The checks know a node only by its calls, and by what it declares and reports. */
static void add_changes(struct text *t, const struct dialect *d) {
    bool declares = false, reports = false;
    for (const struct dialect *e = dialect_table; e < dialect_table + dialect_count; e++) {
        if (!implies(d, e)) continue;
        declares |= (e->removes | e->requirements | e->variations) != 0;
        if (e->hooks == nullptr) continue;
        declares |= e->hooks->declare != nullptr;
        reports |= e->hooks->status != nullptr || e->hooks->entry != nullptr;
    }
    if (declares) text_add(t, " declarations");
    if (reports) text_add(t, " reports");
}

static void print(FILE *out) {
    for (const struct dialect *d = dialect_table; d < dialect_table + dialect_count; d++) {
        char conflicts[1024], lacks[256], changes[32];
        struct text t = text_begin(conflicts, sizeof conflicts);
        add_conflicts(&t, d);
        t = text_begin(lacks, sizeof lacks);
        add_lacks(&t, d);
        t = text_begin(changes, sizeof changes);
        add_changes(&t, d);
        fprintf(out, "%s\n  does: %s\n", d->name, d->sentence);
        print_list(out, "includes", d->includes);
        print_list(out, "conflicts", conflicts);
        print_list(out, "changes", changes);
        print_list(out, "lacks", lacks);
        print_list(out, "repairs", d->repairs);
        if (d->level_min > 0) fprintf(out, "  level: %u\n", d->level_min);
    }
}

const struct dialect_library raftsim_dialects = {.wrap = wrap, .print = print};
