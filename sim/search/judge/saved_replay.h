/* saved_replay.h - raftsim replay for a saved run or a fuzz input: replays its choices or its actions, and
 * compares the outcome with the saved one. */
#ifndef SAVED_REPLAY_H
#define SAVED_REPLAY_H

#include "search/campaign/verdict.h"
#include "search/triage/finding.h"
#include "search/triage/run_file.h"

/* The verdict counts the run as passed or failed only if it has ended as it was saved; otherwise it has an error. Returns its
 * code, or that of a printed error. */
enum exit_code saved_replay_run(const struct common_options *o, const char *path,
                                struct verdict *v);

#endif
