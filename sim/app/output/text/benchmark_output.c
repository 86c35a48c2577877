/* benchmark_output.c - prints the tables of the recovery benchmarks. */
#include "benchmark_output.h"

#include <inttypes.h>
#include <string.h>

#include "base/os/terminal/output.h"

constexpr int NAME_WIDTH = 32;
constexpr int FIGURE_WIDTH = 10;

/* ---- tables ---- */

static void print_benchmark_heading(FILE *out) {
    fprintf(out, "%-*s  runs", NAME_WIDTH, "recovery benchmark");
    for (int i = 0; i < FIGURE_COUNT; i++)
        fprintf(out, " %*s", FIGURE_WIDTH, i == FIGURE_TIME ? "time (ms)" : figure_words[i].name);
    fputc('\n', out);
}

/* `worse` names the figure that has become worse, or is nullptr. */
static void print_benchmark_row(FILE *out, const char *name, const struct benchmark_figures *f,
                                const char *worse) {
    fprintf(out, "  %-*s%4" PRIu64, NAME_WIDTH, name, f->runs);
    for (enum figure i = 0; i < FIGURE_COUNT; i++)
        fprintf(out, " %*s", FIGURE_WIDTH, benchmark_mean(f, i).text);
    if (f->unrecovered > 0) fprintf(out, "  (%" PRIu64 " did not recover)", f->unrecovered);
    if (worse != nullptr) fprintf(out, "  (worse: %s)", worse);
    fputc('\n', out);
}

static void print_skipped(FILE *out, const char *name, const char *needs) {
    fprintf(out, "  %-*s", NAME_WIDTH, name);
    output_line(out, "needs ", needs);
}

void benchmarks_print(FILE *out, const struct benchmark benchmarks[BENCHMARK_COUNT]) {
    print_benchmark_heading(out);
    for (size_t i = 0; i < BENCHMARK_COUNT; i++) {
        const struct benchmark_figures figures = benchmark_figures(&benchmarks[i]);
        if (figures.runs > 0) print_benchmark_row(out, benchmark_name(i).text, &figures, nullptr);
        else if (benchmarks[i].seeds > 0)
            print_skipped(out, benchmark_name(i).text, benchmarks[i].needs);
    }
}

void benchmark_pairs_print(FILE *out, const struct benchmark_pairs *pairs) {
    for (size_t i = 0; i < pairs->count; i++) {
        const struct benchmark_pair *p = &pairs->items[i];
        if (i == 0) {
            fputc('\n', out);
            print_benchmark_heading(out);
        }
        if (p->needs != nullptr) {
            print_skipped(out, p->name.text, p->needs);
        } else {
            print_benchmark_row(out, p->name.text, &p->node,
                                p->is_worse ? figure_words[p->figure].name : nullptr);
            print_benchmark_row(out, "  base", &p->base, nullptr);
        }
    }
}

/* ---- the summary ---- */

/* Elections and unanswered requests are so few that their ratio means little. */
static void print_largest_ratio(FILE *out, const struct benchmark_pairs *pairs) {
    double largest = 0;
    const char *benchmark = nullptr, *figure = nullptr;
    for (size_t i = 0; i < pairs->count; i++) {
        const struct benchmark_pair *p = &pairs->items[i];
        for (enum figure f = 0; f < FIGURE_ELECTIONS && p->needs == nullptr && p->crash == nullptr;
             f++) {
            const double ratio =
                p->base.means[f] > 0 ? (double)p->node.means[f] / (double)p->base.means[f] : 0;
            if (ratio <= largest) continue;
            largest = ratio;
            benchmark = p->name.text;
            figure = figure_words[f].name;
        }
    }
    if (benchmark != nullptr)
        fprintf(out, "; largest ratio %.2f (%s of %s)", largest, figure, benchmark);
}

void benchmark_pairs_print_counts(FILE *out, const struct benchmark_pairs *pairs) {
    const size_t count = pairs->count;
    size_t worse = 0, failed = 0, skipped = 0;
    for (size_t i = 0; i < count; i++) {
        const struct benchmark_pair *p = &pairs->items[i];
        worse += p->is_worse;
        failed += p->crash != nullptr;
        skipped += p->needs != nullptr && p->crash == nullptr;
    }
    fputs("recovery benchmarks: ", out);
    if (count == 0)
        fprintf(out, "not run; they need a campaign of at least %d seeds, without a new hang",
                CAMPAIGN_SEEDS_PER_BENCHMARK_SEED);
    else fprintf(out, "%zu compared, %zu worse", count - skipped, worse);
    if (failed > 0) fprintf(out, ", %zu failed", failed);
    if (skipped > 0) fprintf(out, ", %zu skipped", skipped);
    print_largest_ratio(out, pairs);
    fputc('\n', out);
}
