/* report_events.h - the report formats for other tools, which stream the events of a run. Each
 * returns false, after printing why, if the report cannot be written. */
#ifndef REPORT_EVENTS_H
#define REPORT_EVENTS_H

#include "report_run.h"

bool report_mermaid(struct report_run *run, const char *path);
bool report_shiviz(struct report_run *run, const char *path);
bool report_perfetto(struct report_run *run, const char *path);
bool report_raft_trace(struct report_run *run, const char *path);

/* Returns a Mermaid sequence diagram that the caller frees, or nullptr if the run is too long. */
char *report_draw(struct report_run *run);
/* Returns why the run has no trace in that format, or nullptr. */
const char *report_raft_trace_refusal(const struct report_run *run);

#endif
