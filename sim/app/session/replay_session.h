/* replay_session.h - what raftsim replay prints. Both functions end the results, and free the verdict. */
#ifndef REPLAY_SESSION_H
#define REPLAY_SESSION_H

#include "search/judge/scenario_replay.h"

enum exit_code replay_session_scenarios(const struct common_options *o,
                                        const struct scenario_options *own, struct verdict *v);
enum exit_code replay_session_saved_run(const struct common_options *o, const char *path,
                                        struct verdict *v);

#endif
