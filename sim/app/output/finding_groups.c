/* finding_groups.c - keeps the first example of each signature. */
#include "finding_groups.h"

#include <stdlib.h>
#include <string.h>

#include "search/campaign/exit_code.h"

static const char *copy(struct finding_groups *g, const char *text) {
    if (text == NULL) return NULL;
    g->texts =
        (char **)exit_if_null(realloc((void *)g->texts, (g->text_count + 1) * sizeof *g->texts));
    return g->texts[g->text_count++] = exit_if_null(strdup(text));
}

bool finding_groups_add(struct finding_groups *g, uint64_t seed, const struct finding_example *e) {
    if (!finding_table_add(&g->table, e->signature, seed)) return false;
    g->examples = exit_if_null(realloc(g->examples, g->table.count * sizeof *g->examples));
    g->examples[g->table.count - 1] = (struct finding_example){.signature = copy(g, e->signature),
                                                               .message = copy(g, e->message),
                                                               .cause = copy(g, e->cause),
                                                               .again = copy(g, e->again),
                                                               .report = copy(g, e->report),
                                                               .scenario = copy(g, e->scenario)};
    return true;
}

const struct finding_example *finding_groups_example(const struct finding_groups *g,
                                                     const char *signature) {
    for (size_t i = 0; i < g->table.count; i++)
        if (strcmp(g->examples[i].signature, signature) == 0) return &g->examples[i];
    return NULL;
}

void finding_groups_free(struct finding_groups *g) {
    for (size_t i = 0; i < g->text_count; i++) free(g->texts[i]);
    free((void *)g->texts);
    free(g->examples);
    finding_table_free(&g->table);
}
