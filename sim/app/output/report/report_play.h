/* report_play.h - an interactive HTML page in which the reader steps through a run and changes it. */
#ifndef REPORT_PLAY_H
#define REPORT_PLAY_H

#include "report_run.h"

/* The format of `raftsim report --format play`. */
bool report_play(struct report_run *run, const char *path);
const char *report_play_refusal(const struct report_run *run);

#endif
