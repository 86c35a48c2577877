/* run_record.h - records the choices and actions of a failing run, and writes them as a saved run. */
#ifndef RUN_RECORD_H
#define RUN_RECORD_H

#include "run/scenario/export.h"
#include "run/seed/saved_run.h"
#include "search/shrink/shrink_driver.h"

/* Returns an empty list in shared memory, so that it survives the process of the run, with room for
 * any run of that size. Returns nullptr, with os_error set, on failure. */
struct choice_list *run_record_new(uint32_t nodes, uint32_t steps);
/* Does nothing if `record` is nullptr. */
void run_record_free(struct choice_list *record);

/* The actions of a run, from the execution that also records its choices. An empty one is all zeros. */
struct scenario_record {
    struct observer observer; /* First: the observer is the record. */
    struct recorder recorder;
    bool is_cut; /* The recorder has not seen the end of the liveness phase. */
    struct scenario scenario;
    struct recorded_text *shared; /* nullptr: the record is empty. */
};
/* Makes the record an observer of the run. It stays empty if there is no memory. */
void scenario_record_attach(struct scenario_record *a, const char *title, struct job *run);
/* Returns the scenario of that run, which has ended in the finding, or nullptr if it takes a search to
 * find one (recording.c). It may replay the scenario once. */
const char *scenario_record_text(const struct scenario_record *a, const struct campaign *c,
                                 const struct outcome *outcome);
/* Leaves it empty. */
void scenario_record_free(struct scenario_record *a);

/* Fills a saved run, which the caller frees. If `actions` is nullptr, they are taken from `run`, which
 * is the same run without a record.  Returns false, after printing why,
 * if the record is incomplete. */
[[nodiscard]] bool run_record_describe(const struct choice_list *record, const char *actions,
                                       const struct shrink_input *run,
                                       const struct outcome *outcome, const char *origin,
                                       struct saved_run *out);

/* The same for the run of a scenario, which has no choices. */
void run_record_describe_actions(const struct shrink_input *run, const struct outcome *outcome,
                                 const char *origin, struct saved_run *out);

#endif
