/* run_record.h - records the choices of a failing run, and writes them as a saved run. */
#ifndef RUN_RECORD_H
#define RUN_RECORD_H

#include "saved_run.h"
#include "shrink_driver.h"

/* Returns an empty list in shared memory, so that it survives the process of the run, with room for
 * any run of that size. Returns NULL, with os_error set, on failure. */
struct choice_list *run_record_new(uint32_t nodes, uint32_t steps);
/* Does nothing if `record` is NULL. */
void run_record_free(struct choice_list *record);

/* Fills a saved run, which borrows the record. `run` is the same run without a record, from which
 * the actions are taken. The caller frees out->actions. Returns false, after printing why, if the
 * record is incomplete. */
bool run_record_describe(const struct choice_list *record, const struct shrink_input *run,
                         const struct finding *finding, const char *origin, struct saved_run *out);

#endif
