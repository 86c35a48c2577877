/* node_dump.h - replay --dump: saves the nodes' files at the end of a run, and a core file of each executable. */
#ifndef NODE_DUMP_H
#define NODE_DUMP_H

#include "search/campaign/job.h"
#include "search/campaign/verdict.h"

/* Creates the directory, which must not exist. Returns false after it has printed an error. */
[[nodiscard]] bool node_dump_run(struct job job, const char *directory, struct verdict *v);

#endif
