/* simplify_snapshots.c - a node compacts its log by itself only after many commands. These passes let
 * it do so after a few. */
#include "simplify.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/node_set.h"

static void lower_compact_after(struct shrinker *k) {
    static const char *const values[] = {"1", "2", "5", "10", "20"};
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        const struct statement *s = &k->scenario.statements[i];
        if (!shrink_is_setting(k, s, "compact-after")) continue;
        unsigned long now = strtoul(scenario_text(&k->scenario, s->value), nullptr, 10);
        for (size_t j = 0; j < sizeof values / sizeof values[0]; j++) {
            if (strtoul(values[j], nullptr, 10) >= now) return;
            text_id value = scenario_add_text(&k->scenario, values[j], strlen(values[j]));
            shrink_copy(k);
            k->candidate[i].value = value;
            if (shrink_try_copy(k)) return;
        }
    }
}

/* Each snapshot that a node has taken by itself gets a statement, and only the last 1, 2, 4 or 8 of the
 * commands before it remain. With an odd index, the cluster first settles, so that they are applied. */
static size_t with_snapshots(struct shrinker *k, const void *context, size_t index) {
    (void)context;
    const struct scenario *s = &k->scenario;
    const size_t kept_max = (size_t)1 << index / 2;
    struct statement *end = k->candidate + s->statement_count, *out = end;
    size_t kept = 0;
    bool has_snapshot = false;
    for (size_t i = s->statement_count; i-- > 0;) {
        const struct statement *statement = &s->statements[i];
        node_set compacted = statement->form == FORM_SNAPSHOT ? 0 : k->played[i].compacted;
        if ((size_t)(out - k->candidate) < node_set_count(compacted) + 2) return 0;
        /* A compound literal in this loop crashes gcc 14.2, which tries to turn its zeros into one memset. */
        struct statement snapshot = {.form = FORM_SNAPSHOT};
        FOR_EACH_NODE (id, compacted) {
            snapshot.node = id;
            *--out = snapshot;
        }
        if (compacted != 0 && index % 2 == 1) *--out = (struct statement){.form = FORM_SETTLE};
        if (compacted != 0) kept = 0;
        has_snapshot = has_snapshot || compacted != 0;
        if (statement->form != FORM_PROPOSE || !has_snapshot || kept++ < kept_max)
            *--out = *statement;
    }
    memmove(k->candidate, out, (size_t)(end - out) * sizeof *out);
    return (size_t)(end - out);
}

void simplify_snapshots(struct shrinker *k) {
    constexpr int CANDIDATES = 8;
    lower_compact_after(k);
    shrink_search(k, with_snapshots, nullptr, 0, CANDIDATES);
}
