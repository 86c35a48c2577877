/* recovery_plot.c - draws one bar for each doubling of the time. The bars are rows of a table, so they
 * fit a narrow screen, and a screen reader gets their numbers. */
#include "recovery_plot.h"

#include <inttypes.h>

constexpr int BARS = RECOVERY_BUCKETS / RECOVERY_DOUBLING;

static double start_of(uint32_t bar) {
    return recovery_timeouts(recovery_bucket_start(bar * RECOVERY_DOUBLING));
}

static void write_bar(FILE *out, uint32_t bar, uint64_t runs, uint64_t most) {
    fprintf(out, "<tr><th scope=\"row\">%.2f", start_of(bar));
    if (bar + 1 < BARS) fprintf(out, " to %.2f", start_of(bar + 1));
    else fputs(" or more", out);
    fprintf(out, "<td>%" PRIu64 "<td>", runs);
    if (runs > 0)
        fprintf(out, "<div style=\"width:%.1f%%\"></div>", 100.0 * (double)runs / (double)most);
    fputc('\n', out);
}

void recovery_plot_write(FILE *out, const struct recovery_times *r) {
    uint64_t runs[BARS] = {0}, most = 0;
    uint32_t end = 0;
    if (r->runs == 0) return;
    for (uint32_t i = 0; i < RECOVERY_BUCKETS; i++) runs[i / RECOVERY_DOUBLING] += r->buckets[i];
    for (uint32_t bar = 0; bar < BARS; bar++) {
        if (runs[bar] > most) most = runs[bar];
        if (runs[bar] > 0) end = bar + 1;
    }
    fprintf(out,
            "<section id=\"recovery\"><h2>Recovery times</h2>\n"
            "<p>Median <b>%.1f</b>, worst <b>%.1f</b> election timeouts (seed %" PRIu64 ").</p>\n"
            "<table><tr><th>election timeouts<th>runs<td>\n",
            recovery_times_median(r), recovery_timeouts(r->worst), r->worst_seed);
    for (uint32_t bar = 0; bar < end; bar++) write_bar(out, bar, runs[bar], most);
    fputs("</table>\n<p class=\"quiet\">This is the time from the end of the faults until a new "
          "command is answered and every member has caught up. Runs that ended before that are "
          "left out.</p></section>\n",
          out);
}
