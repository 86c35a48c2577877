/* machine_proxy.h - kernel_host of a state machine: the files of machine.h, clocks and a log. */
#ifndef MACHINE_PROXY_H
#define MACHINE_PROXY_H

#include <raftsim/machine.h>

#include "node/machine/machine_environment.h"

/* Sets kernel_host of the current process. Without `files`, a call on a file is a finding. */
void machine_proxy_start(const struct machine_environment *, struct machine_host *files);
/* Advances the clocks, and chooses a schedule. */
void machine_proxy_begin_call(const struct machine_environment *);
/* The current thread runs the function that raftsim has called. */
void machine_proxy_note_caller(void);

#endif
