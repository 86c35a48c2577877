/* last_line.c - prints the last line. */
#include "last_line.h"

#include <inttypes.h>

#include "base/os/terminal/output.h"

static void print_steps(uint64_t steps) {
    static const char prefixes[] = "kMGTPE";
    double scaled = (double)steps / 1000;
    size_t prefix = 0;
    for (; scaled >= 999.95; prefix++) scaled /= 1000; /* It would be rounded to 1000.0. */
    if (steps < 10000) printf("%" PRIu64 " step%s, ", steps, plural(steps));
    else printf("%.1f%c steps, ", scaled, prefixes[prefix]);
}

void last_line_print_counts(FILE *out, const struct verdict *v) {
    const struct verdict_counts *l = &v->counts;
    const uint64_t errors = verdict_count_errors(v);
    fprintf(out, "%" PRIu64 " passed, %" PRIu64 " failed", l->passed, l->failed);
    if (l->known > 0) fprintf(out, ", %" PRIu64 " known", l->known);
    if (l->undecided > 0) fprintf(out, ", %" PRIu64 " undecided", l->undecided);
    if (l->unexamined > 0) fprintf(out, ", %" PRIu64 " not examined", l->unexamined);
    if (l->skipped > 0) fprintf(out, ", %" PRIu64 " skipped", l->skipped);
    if (errors > 0) fprintf(out, ", %" PRIu64 " error%s", errors, plural(errors));
    if (v->code == EXIT_INTERRUPTED) fputs(", interrupted", out);
}

void last_line_print(const struct verdict *v) {
    const struct verdict_counts *l = &v->counts;
    fputs(output_style(stdout, v->code != EXIT_PASSED ? STYLE_BAD : STYLE_GOOD), stdout);
    last_line_print_counts(stdout, v);
    printf("%s (", output_style(stdout, STYLE_PLAIN));
    if (l->steps > 0) print_steps(l->steps);
    printf("%.1f s)\n", l->seconds);
}
