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
    [FIGURE_UNANSWERED] = {"unanswered", "unanswered requests"},
    [FIGURE_UNSERVED] = {"unserved", "unserved requests"}};

struct mean benchmark_mean(const struct benchmark_figures *f, enum figure figure) {
    const uint64_t mean = f->means[figure];
    struct mean shown;
    struct text t = text_begin(shown.text, sizeof shown.text);
    if (figure >= FIGURE_ELECTIONS) text_add(&t, "%.1f", (double)mean / 100);
    else text_add(&t, "%" PRIu64, figure == FIGURE_TIME ? (mean + 500) / 1000 : mean);
    return shown;
}

/* One bug often crashes most benchmarks. */
static bool repeats_crash(const struct benchmark_pairs *pairs, const struct benchmark_pair *p) {
    for (const struct benchmark_pair *other = pairs->items; other < p; other++)
        if (other->crash != nullptr && strcmp(other->crash, p->crash) == 0) return true;
    return false;
}

static void add_slower(const struct benchmark_pair *p, size_t others, struct verdict *v) {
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
    if (others > 0)
        text_add(&t, "; -v lists %zu more benchmark%s in which this figure is worse", others,
                 plural(others));
    if (p->again != nullptr) text_add(&t, "; replay the worst run: %s", p->again);
    verdict_add(v, EXIT_PASSED, "slow-recovery",
                "the recovery benchmark %s %s %s %s, against %s in the base%s", p->name.text,
                p->figure >= FIGURE_UNANSWERED ? "leaves" : "takes",
                benchmark_mean(&p->node, p->figure).text, figure_words[p->figure].unit,
                benchmark_mean(&p->base, p->figure).text, details);
}

static double growth_of(const struct benchmark_pair *p) {
    return (double)p->node.means[p->figure] / ((double)p->base.means[p->figure] + 1);
}

/* One slowdown often shows in dozens of cells, so each figure has one warning, about the cell in which it has grown most. */
static void add_worst(const struct benchmark_pairs *pairs, enum figure figure, struct verdict *v) {
    const struct benchmark_pair *worst = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < pairs->count; i++) {
        const struct benchmark_pair *p = &pairs->items[i];
        if (!p->is_worse || p->figure != figure) continue;
        count++;
        if (worst == nullptr || growth_of(p) > growth_of(worst)) worst = p;
    }
    if (worst != nullptr) add_slower(worst, count - 1, v);
}

void benchmark_pairs_add_notices(const struct benchmark_pairs *pairs, struct verdict *v) {
    for (size_t i = 0; i < pairs->count; i++) {
        const struct benchmark_pair *p = &pairs->items[i];
        if (p->crash != nullptr && !repeats_crash(pairs, p))
            verdict_add(
                v, EXIT_VIOLATED, "new-finding",
                "new finding: the recovery benchmark %s fails with %s, which the base lacks%s%s",
                p->name.text, p->crash, p->again != nullptr ? "; reproduce: " : "",
                p->again != nullptr ? p->again : "");
    }
    for (enum figure figure = 0; figure < FIGURE_COUNT; figure++) add_worst(pairs, figure, v);
}

/* ---- poor service ---- */

static void add_amount(struct text *t, enum figure figure, double amount) {
    text_add(t, "%.0f",
             amount / (figure == FIGURE_TIME        ? 1000
                       : figure >= FIGURE_ELECTIONS ? 100
                                                    : 1));
}

static void add_own_figure(struct text *t, const struct poor_service *s) {
    const char *unit = figure_words[s->figure].unit;
    if (s->figure == FIGURE_TIME && !s->run->has_recovered) {
        text_add(t, "does not reach its end");
        return;
    }
    if (s->benchmark == BENCHMARK_WRITES && s->figure == FIGURE_UNSERVED &&
        s->run->figures[FIGURE_UNSERVED] == 100 * (uint64_t)s->run->refused) {
        text_add(t, "shows that it refuses %u of %u writes", s->run->refused, s->run->requests);
        return;
    }
    text_add(t, s->figure >= FIGURE_ELECTIONS ? "has " : "takes ");
    add_amount(t, s->figure, (double)s->run->figures[s->figure]);
    const bool is_one = s->figure >= FIGURE_ELECTIONS && s->run->figures[s->figure] == 100;
    text_add(t, " %.*s", (int)strlen(unit) - is_one, unit);
}

void benchmark_add_poor_service(const struct poor_service *s, const char *again,
                                struct verdict *v) {
    char text[384];
    struct text t = text_begin(text, sizeof text);
    text_add(&t, "%s: the benchmark %s ", benchmark_condition(s->benchmark)->symptom,
             benchmark_name(s->benchmark).text);
    add_own_figure(&t, s);
    if (s->reference_run != nullptr) {
        text_add(&t, ", against ");
        add_amount(&t, s->figure, (double)s->reference_run->figures[s->figure]);
        text_add(&t, "%s ", s->figure == FIGURE_TIME ? " ms" : "");
        if (s->reference != benchmark_healthy(s->benchmark))
            text_add(&t, "for the %u requests ", s->reference_run->requests);
        text_add(&t, "in %s", benchmark_name(s->reference).text);
    }
    if (s->reference_run != nullptr && s->figure < FIGURE_ELECTIONS) {
        text_add(&t, "; the limit is ");
        add_amount(&t, s->figure, s->limit);
        if (s->figure == FIGURE_TIME) text_add(&t, " ms");
    }
    if (again != nullptr)
        text_add(&t, "; replay %s: ", s->reference_run != nullptr ? "both" : "it");
    else text_add(&t, "; its scenario could not be saved");
    verdict_add(v, EXIT_PASSED, "poor-service", "%s%s", text, again != nullptr ? again : "");
}

void benchmark_add_selection(const struct node_impl *impl, struct verdict *v) {
    const size_t count = benchmark_cell_count(impl);
    if (count == BENCHMARK_CELL_COUNT) return;
    verdict_note(v, "%zu of the %d generated benchmarks were left out, because %s",
                 BENCHMARK_CELL_COUNT - count, BENCHMARK_CELL_COUNT,
                 benchmark_is_costly(impl) ? "the steps of such a node are slow"
                                           : "they need five nodes");
}
