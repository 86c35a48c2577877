/* merge_session.h - raftsim merge: prints a sharded campaign as one machine would have printed it. */
#ifndef MERGE_SESSION_H
#define MERGE_SESSION_H

#include "search/triage/common_options.h"

/* `read_options` is as in struct merge_input. */
enum exit_code merge_session_run(const struct common_options *o, char **files, size_t file_count,
                                 bool (*read_options)(char *words, struct campaign *c));

#endif
