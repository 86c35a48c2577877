/* printer.h - all that a search emits. It knows neither the format nor how much the user wants to see, so neither can
 * change a verdict. Only progress, and errors that end a command, go to stderr directly. */
#ifndef PRINTER_H
#define PRINTER_H

#include "run/seed/trace.h"

struct finding;
struct merged_group;
struct summary;
struct test;
struct unreproduced_input;
struct verdict;

struct printer {
    /* A test has passed, has failed, or was skipped. */
    void (*test)(const struct test *);
    /* The search for the harm of a suspect begins. */
    void (*search)(const struct finding *);
    /* Writes the HTML report beside the finding's file, and names it in the finding. */
    void (*draw)(struct finding *);
    /* Gets each finding that belongs to no test. */
    void (*finding)(const struct finding *);
    void (*unreproduced)(const struct unreproduced_input *);
    void (*merged)(const struct merged_group *);
    /* Gets the concluded verdict with its notices, and adds to it what it cannot write. */
    void (*summary)(const struct summary *, struct verdict *);

    enum trace_format trace_format;
    /* These cost time, so a search provides them only on request. */
    bool shows_conditions; /* Those of the known entry that would accept a finding. */
    bool shows_time_use;
};

#endif
