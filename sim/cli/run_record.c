/* run_record.c - builds a saved run from a record, a finding and a replay of the actions. */
#include "run_record.h"

#include <string.h>

#include "finding_output.h"
#include "nodes.h"
#include "shared_memory.h"
#include "shrink_output.h"

static size_t size_of(size_t capacity) {
    return sizeof(struct choice_list) + sizeof(struct choice) * capacity;
}

/* Memory that is not used is only reserved. */
struct choice_list *run_record_new(uint32_t nodes, uint32_t steps) {
    const size_t most = (size_t)1 << 26; /* The limit of the reader of saved runs. */
    enum { LIVENESS_STEPS = 100000, STEP_CHOICES = 16, NODE_CHOICES = 8 }; /* Generous guesses. */
    size_t capacity =
        ((size_t)steps + LIVENESS_STEPS) * (STEP_CHOICES + NODE_CHOICES * (size_t)nodes);
    if (capacity > most) capacity = most;
    struct choice_list *record = shared_memory_new(size_of(capacity));
    if (record == NULL) return NULL;
    record->items = (struct choice *)(record + 1);
    record->capacity = capacity;
    return record;
}

void run_record_free(struct choice_list *record) {
    if (record != NULL) shared_memory_free(record, size_of(record->capacity));
}

/* Returns the run as a scenario, from which other builds replay it. Returns NULL if it is too long,
 * or has no end to which its actions could lead. */
static char *record_actions(struct shrink_input run, const struct finding *finding) {
    struct shrink_result recorded;
    if (finding->kind == FINDING_HUNG) return NULL;
    run.is_recorded_only = run.has_released_spelling = true;
    shrink_input_expect(&run, finding);
    shrink_and_save(&run, NULL, &recorded);
    char *text = recorded.text != NULL ? strdup(recorded.text) : NULL;
    shrink_result_free(&recorded);
    return text;
}

bool run_record_describe(const struct choice_list *record, const struct shrink_input *run,
                         const struct finding *finding, const char *origin, struct saved_run *out) {
    *out = (struct saved_run){.enabled = run->enabled,
                              .config = run->config,
                              .choices = *record,
                              .at_step = finding->result.steps,
                              .digest = finding->result.digest};
    if (record->count > record->capacity)
        return output_fail("cannot save the run: too many choices");
    out->actions = record_actions(*run, finding);
    struct finding_text text = finding_describe(finding);
    snprintf(out->build, sizeof out->build, "%s", node_build_id(run->impl));
    snprintf(out->node, sizeof out->node, "%s", run->impl->name);
    snprintf(out->origin, sizeof out->origin, "%s", origin);
    snprintf(out->outcome, sizeof out->outcome, "%s", text.outcome);
    struct text message = text_begin(out->text, sizeof out->text);
    text_add(&message, "%s", text.message);
    return true;
}
