/* benchmark_notices.c - adds the results of the benchmarks to the verdict. */
#include "benchmark_notices.h"

#include <inttypes.h>
#include <string.h>

#include "base/os/terminal/output.h"

const struct figure_words figure_words[] = {
    [FIGURE_TIME] = {"time", "ms of virtual time"},
    [FIGURE_PACKETS] = {"packets", "packets"},
    [FIGURE_BYTES] = {"bytes", "bytes of packets"},
    [FIGURE_SYNCS] = {"syncs", "syncs"},
    [FIGURE_DISK] = {"disk bytes", "bytes of disk space"},
    [FIGURE_DISK_MAX] = {"disk peak", "bytes on its fullest disk"},
    [FIGURE_ELECTIONS] = {"elections", "elections"},
    [FIGURE_UNANSWERED] = {"unanswered", "unanswered requests"}};

struct mean benchmark_mean(const struct benchmark_figures *f, enum figure figure) {
    const uint64_t mean = f->means[figure];
    struct mean shown;
    struct text t = text_begin(shown.text, sizeof shown.text);
    if (figure >= FIGURE_ELECTIONS) text_add(&t, "%.1f", (double)mean / 100);
    else text_add(&t, "%" PRIu64, figure == FIGURE_TIME ? (mean + 500) / 1000 : mean);
    return shown;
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
                     benchmark_mean(&p->node, FIGURE_UNANSWERED).text,
                     benchmark_mean(&p->base, FIGURE_UNANSWERED).text);
        if (p->again != NULL) text_add(&t, "; replay the worst run: %s", p->again);
        verdict_add(v, EXIT_PASSED, "slow-recovery",
                    "the recovery benchmark %s %s %s %s, against %s in the base%s",
                    benchmark_texts[i].name, p->figure == FIGURE_UNANSWERED ? "leaves" : "takes",
                    benchmark_mean(&p->node, p->figure).text, figure_words[p->figure].unit,
                    benchmark_mean(&p->base, p->figure).text, details);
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
