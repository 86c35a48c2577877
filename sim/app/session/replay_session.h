/* replay_session.h - raftsim replay for a saved run or a fuzz input. */
#ifndef REPLAY_SESSION_H
#define REPLAY_SESSION_H

#include "search/triage/common_options.h"

enum exit_code replay_session_run(const struct common_options *o, const char *path);

#endif
