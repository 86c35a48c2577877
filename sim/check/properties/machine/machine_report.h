/* machine_report.h - adds evidence to the findings of state machines. */
#ifndef MACHINE_REPORT_H
#define MACHINE_REPORT_H

#include "check/rules/shadow.h"

REPORTER void machine_report_history(struct checks *k, const struct observation *o);

#endif
