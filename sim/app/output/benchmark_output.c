/* benchmark_output.c - prints the tables of the recovery benchmarks, and words their warnings. */
#include "benchmark_output.h"

#include <inttypes.h>
#include <string.h>

#include "output.h"

enum { NAME_WIDTH = 22, FIGURE_WIDTH = 10 };

static const struct {
    const char *name, *unit;
} figure_words[] = {[FIGURE_TIME] = {"time", "ms of virtual time"},
                    [FIGURE_PACKETS] = {"packets", "packets"},
                    [FIGURE_BYTES] = {"bytes", "bytes of packets"},
                    [FIGURE_SYNCS] = {"syncs", "syncs"},
                    [FIGURE_DISK] = {"disk bytes", "bytes of disk space"},
                    [FIGURE_DISK_MAX] = {"disk peak", "bytes on its fullest disk"},
                    [FIGURE_ELECTIONS] = {"elections", "elections"},
                    [FIGURE_UNANSWERED] = {"unanswered", "unanswered requests"}};

struct mean {
    char text[24];
};

static struct mean shown_mean(const struct benchmark_figures *f, enum figure figure) {
    const uint64_t mean = f->means[figure];
    struct mean shown;
    struct text t = text_begin(shown.text, sizeof shown.text);
    if (figure >= FIGURE_ELECTIONS) text_add(&t, "%.1f", (double)mean / 100);
    else text_add(&t, "%" PRIu64, figure == FIGURE_TIME ? (mean + 500) / 1000 : mean);
    return shown;
}

/* ---- tables ---- */

static void print_heading(FILE *out) {
    fprintf(out, "%-*s  runs", NAME_WIDTH, "recovery benchmark");
    for (int i = 0; i < FIGURE_COUNT; i++)
        fprintf(out, " %*s", FIGURE_WIDTH, i == FIGURE_TIME ? "time (ms)" : figure_words[i].name);
    fputc('\n', out);
}

static void print_row(FILE *out, const char *name, const struct benchmark_figures *f) {
    fprintf(out, "  %-*s%4" PRIu64, NAME_WIDTH, name, f->runs);
    for (enum figure i = 0; i < FIGURE_COUNT; i++)
        fprintf(out, " %*s", FIGURE_WIDTH, shown_mean(f, i).text);
    if (f->unrecovered > 0) fprintf(out, "  (%" PRIu64 " did not recover)", f->unrecovered);
    fputc('\n', out);
}

static void print_skipped(FILE *out, const char *name, const char *needs) {
    fprintf(out, "  %-*s", NAME_WIDTH, name);
    output_line(out, "needs ", needs);
}

void benchmarks_print(FILE *out, const struct benchmark benchmarks[BENCHMARK_COUNT]) {
    print_heading(out);
    for (size_t i = 0; i < BENCHMARK_COUNT; i++) {
        const struct benchmark_figures figures = benchmark_figures(&benchmarks[i]);
        if (figures.runs > 0) print_row(out, benchmark_texts[i].name, &figures);
        else print_skipped(out, benchmark_texts[i].name, benchmarks[i].needs);
    }
}

void benchmark_pairs_print(FILE *out, const struct benchmark_pair pairs[BENCHMARK_COUNT]) {
    size_t printed = 0;
    for (size_t i = 0; i < BENCHMARK_COUNT; i++) {
        if (benchmark_pair_is_empty(&pairs[i])) continue;
        if (printed++ == 0) {
            fputc('\n', out);
            print_heading(out);
        }
        if (pairs[i].needs != NULL) {
            print_skipped(out, benchmark_texts[i].name, pairs[i].needs);
        } else {
            print_row(out, benchmark_texts[i].name, &pairs[i].node);
            print_row(out, "  base", &pairs[i].base);
        }
    }
}

/* ---- the verdict ---- */

/* Elections and unanswered requests are so few that their ratio means little. */
static void print_largest_ratio(FILE *out, const struct benchmark_pair pairs[BENCHMARK_COUNT]) {
    double largest = 0;
    const char *benchmark = NULL, *figure = NULL;
    for (size_t i = 0; i < BENCHMARK_COUNT; i++) {
        const struct benchmark_pair *p = &pairs[i];
        for (enum figure f = 0; f < FIGURE_ELECTIONS && p->needs == NULL && p->crash == NULL; f++) {
            const double ratio =
                p->base.means[f] > 0 ? (double)p->node.means[f] / (double)p->base.means[f] : 0;
            if (ratio <= largest) continue;
            largest = ratio;
            benchmark = benchmark_texts[i].name;
            figure = figure_words[f].name;
        }
    }
    if (benchmark != NULL)
        fprintf(out, "; largest ratio %.2f (%s of %s)", largest, figure, benchmark);
}

void benchmark_pairs_print_counts(FILE *out, const struct benchmark_pair pairs[BENCHMARK_COUNT]) {
    size_t count = 0, worse = 0, failed = 0, skipped = 0;
    for (const struct benchmark_pair *p = pairs; p < pairs + BENCHMARK_COUNT; p++) {
        count += !benchmark_pair_is_empty(p);
        worse += p->is_worse;
        failed += p->crash != NULL;
        skipped += p->needs != NULL && p->crash == NULL;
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

/* One bug often crashes most benchmarks. */
static bool repeats_crash(const struct benchmark_pair pairs[BENCHMARK_COUNT], size_t index) {
    for (size_t i = 0; i < index; i++)
        if (pairs[i].crash != NULL && strcmp(pairs[i].crash, pairs[index].crash) == 0) return true;
    return false;
}

void benchmark_pairs_add_notices(const struct benchmark_pair pairs[BENCHMARK_COUNT],
                                 struct verdict *v) {
    for (size_t i = 0; i < BENCHMARK_COUNT; i++) {
        const struct benchmark_pair *p = &pairs[i];
        if (p->crash != NULL && !repeats_crash(pairs, i))
            verdict_add(
                v, EXIT_VIOLATED, "new-finding",
                "new finding: the recovery benchmark %s fails with %s, which the base lacks%s%s",
                benchmark_texts[i].name, p->crash, p->again != NULL ? "; reproduce: " : "",
                p->again != NULL ? p->again : "");
        if (!p->is_worse) continue;
        char details[OUTPUT_COMMAND_MAX];
        struct text t = text_begin(details, sizeof details);
        if (p->node.unrecovered > 0)
            text_add(&t, "; %" PRIu64 " of %" PRIu64 " runs did not recover", p->node.unrecovered,
                     p->node.runs);
        if (p->figure != FIGURE_UNANSWERED && p->node.unrecovered == 0 &&
            p->node.means[FIGURE_UNANSWERED] > p->base.means[FIGURE_UNANSWERED])
            text_add(&t, "; %s requests got no answer, against %s",
                     shown_mean(&p->node, FIGURE_UNANSWERED).text,
                     shown_mean(&p->base, FIGURE_UNANSWERED).text);
        if (p->again != NULL) text_add(&t, "; replay the worst run: %s", p->again);
        verdict_add(v, EXIT_PASSED, "slow-recovery",
                    "the recovery benchmark %s %s %s %s, against %s in the base%s",
                    benchmark_texts[i].name, p->figure == FIGURE_UNANSWERED ? "leaves" : "takes",
                    shown_mean(&p->node, p->figure).text, figure_words[p->figure].unit,
                    shown_mean(&p->base, p->figure).text, details);
    }
}

void benchmark_add_poor_service(const struct poor_service *s, const char *again,
                                struct verdict *v) {
    char text[256];
    struct text t = text_begin(text, sizeof text);
    const bool is_time = s->figure == FIGURE_TIME;
    const double unit = is_time ? 1000 : 100;
    const char *reference = benchmark_texts[s->reference].name;
    text_add(&t, "%s: the benchmark %s ", s->symptom, benchmark_texts[s->benchmark].name);
    if (!s->has_recovered && s->figure != FIGURE_UNANSWERED)
        text_add(&t, "does not reach its end, while %s does", reference);
    else if (is_time)
        text_add(&t, "takes %.1f ms of virtual time per request, against %.1f in %s",
                 s->value / unit, s->reference_value / unit, reference);
    else
        text_add(&t, "has %.0f %.*s%s, against %.0f in %s", s->value / unit,
                 (int)strlen(figure_words[s->figure].unit) - 1, figure_words[s->figure].unit,
                 s->value > unit ? "s" : "", s->reference_value / unit, reference);
    verdict_add(v, EXIT_PASSED, "poor-service", "%s%s%s", text,
                again != NULL ? "; replay it: " : "", again != NULL ? again : "");
}
