/* fuzz_session.h - what raftsim fuzz prints. */
#ifndef FUZZ_SESSION_H
#define FUZZ_SESSION_H

#include "search/triage/fuzz_starts.h"

/* Calls fuzz_campaign_run() with its printer. */
enum exit_code fuzz_session_run(const struct common_options *o, const char *corpus,
                                const struct fuzz_starts *starts);

#endif
