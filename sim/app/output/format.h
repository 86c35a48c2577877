/* format.h - what the user wants to see, and the printer of one format. */
#ifndef FORMAT_H
#define FORMAT_H

#include "base/os/terminal/output.h"
#include "search/campaign/verdict.h"
#include "search/triage/common_options.h"
#include "search/triage/printer.h"

struct printing {
    const struct common_options *options;
    enum output_format format; /* That of stdout. */
    bool is_verbose;           /* A finding includes its last actions and the node states. */
    bool is_github;            /* Annotations and a summary for GitHub Actions. */
    bool has_coverage;         /* The table of coverage points. */
};

/* That of this process's command. results_begin() sets it. */
extern struct printing printing;

/* The first five functions are those of struct printer. Any may be nullptr. */
struct format {
    void (*test)(const struct test *);
    void (*search)(const struct finding *);
    void (*finding)(const struct finding *);
    void (*unreproduced)(const struct unreproduced_input *);
    void (*merged)(const struct merged_group *);

    /* A command ends with these, in this order. `overview` is its HTML page or the directory of its record, or nullptr. */
    void (*totals)(const struct summary *, const struct verdict *, const char *overview);
    void (*notice)(const struct notice *);
    void (*end)(const struct summary *, const struct verdict *);
};

#endif
