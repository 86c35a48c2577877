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

bool last_line_has_failed(const struct last_line *l) {
    return l->failed > 0 || l->errors > 0 || l->is_interrupted;
}

void last_line_print_counts(FILE *out, const struct last_line *l) {
    fprintf(out, "%" PRIu64 " passed, %" PRIu64 " failed", l->passed, l->failed);
    if (l->known > 0) fprintf(out, ", %" PRIu64 " known", l->known);
    if (l->undecided > 0) fprintf(out, ", %" PRIu64 " undecided", l->undecided);
    if (l->unexamined > 0) fprintf(out, ", %" PRIu64 " not examined", l->unexamined);
    if (l->skipped > 0) fprintf(out, ", %" PRIu64 " skipped", l->skipped);
    if (l->errors > 0) fprintf(out, ", %" PRIu64 " error%s", l->errors, plural(l->errors));
    if (l->is_interrupted) fputs(", interrupted", out);
}

void last_line_print(const struct last_line *l) {
    fputs(output_style(stdout, last_line_has_failed(l) ? STYLE_BAD : STYLE_GOOD), stdout);
    last_line_print_counts(stdout, l);
    printf("%s (", output_style(stdout, STYLE_PLAIN));
    if (l->steps > 0) print_steps(l->steps);
    printf("%.1f s)\n", l->seconds);
}
