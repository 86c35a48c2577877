/* fuzz_session.h - raftsim fuzz: runs the fuzz targets until the time limit or a finding. */
#ifndef FUZZ_SESSION_H
#define FUZZ_SESSION_H

#include "search/triage/fuzz_starts.h"

/* Without `corpus`, the inputs are kept in a directory of the node below --out. */
enum exit_code fuzz_session_run(const struct common_options *o, const char *corpus,
                                const struct fuzz_starts *starts);

#endif
