/* last_line.c - prints the last line. */
#include "last_line.h"

#include <inttypes.h>

#include "output.h"

static void print_steps(uint64_t steps) {
    static const char prefixes[] = "kMGTPE";
    double scaled = (double)steps / 1000;
    size_t prefix = 0;
    for (; scaled >= 999.95; prefix++) scaled /= 1000; /* It would be rounded to 1000.0. */
    if (steps < 10000) printf("%" PRIu64 " step%s, ", steps, plural(steps));
    else printf("%.1f%c steps, ", scaled, prefixes[prefix]);
}

void last_line_print(const struct last_line *l) {
    bool has_failed = l->failed > 0 || l->errors > 0 || l->is_interrupted;
    printf("%s%" PRIu64 " passed, %" PRIu64 " failed",
           output_style(stdout, has_failed ? STYLE_BAD : STYLE_GOOD), l->passed, l->failed);
    if (l->known > 0) printf(", %" PRIu64 " known", l->known);
    if (l->undecided > 0) printf(", %" PRIu64 " undecided", l->undecided);
    if (l->unexamined > 0) printf(", %" PRIu64 " not examined", l->unexamined);
    if (l->skipped > 0) printf(", %" PRIu64 " skipped", l->skipped);
    if (l->errors > 0) printf(", %" PRIu64 " error%s", l->errors, plural(l->errors));
    if (l->is_interrupted) fputs(", interrupted", stdout);
    printf("%s (", output_style(stdout, STYLE_PLAIN));
    if (l->steps > 0) print_steps(l->steps);
    printf("%.1f s)\n", l->seconds);
}
