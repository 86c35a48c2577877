/* stall_notice.c - prints a suspicion, and shows how near its run is to the limit. */
#include "stall_notice.h"

#include <inttypes.h>
#include <unistd.h>

#include "node_cost.h"
#include "output.h"
#include "shared_memory.h"

/* The node may have overwritten the terminator. */
static void print_fact(const struct stall_notice *n, const char *fact, size_t size) {
    char plain[OUTPUT_TEXT_MAX], line[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    snprintf(plain, sizeof plain, "%.*s", (int)size, fact);
    wording_add(&t, n->wording, plain);
    if (line[0] != 0) output_line(stderr, "  ", line);
}

/* The cycle is that of the run that continues, because the packets of a worker have no labels. */
static void show_cycle(struct stall_notice *n) {
    if (n->has_shown_cycle || n->news == NULL || !n->news->has_report) return;
    const struct stall_report *report = &n->news->report;
    n->has_shown_cycle = true;
    progress_line_clear(&n->line);
    print_fact(n, report->stuck, sizeof report->stuck);
    print_fact(n, report->cycle, sizeof report->cycle);
}

/* A stall reaches either limit after about STALL_PARTS parts, where their count stops. */
static void follow_run(void *context, uint32_t pause_us) {
    struct stall_notice *n = context;
    show_cycle(n);
    if (n->news != NULL && progress_line_is_due(&n->line))
        progress_line_show(&n->line,
                           "seed %" PRIu64 ": confirming a stall, at about %u%% of its limit",
                           n->seed, 100 * n->news->parts / (STALL_PARTS + 1));
    if (n->previous.work != NULL) n->previous.work(n->previous.context, pause_us);
    else usleep(pause_us);
}

bool stall_notice_is_due(const struct finding *suspected, const struct node_impl *impl) {
    enum { SUSPICION_US_MIN = 100 * 1000 };
    return suspected->result.events * node_event_cost_us(impl) >= SUSPICION_US_MIN;
}

void stall_notice_begin(struct stall_notice *n, const struct finding *suspected, const char *node) {
    output_remark("seed %" PRIu64 " seems to stall at step %" PRIu64
                  "; it continues to its limit, because it may only be slow",
                  suspected->seed, suspected->result.steps);
    *n = (struct stall_notice){.news = shared_memory_new(sizeof *n->news),
                               .seed = suspected->seed,
                               .wording = wording_of(node)};
    progress_line_begin(&n->line);
    n->previous = subprocess_set_sideline((struct subprocess_sideline){follow_run, n});
}

void stall_notice_end(struct stall_notice *n, bool has_passed) {
    subprocess_set_sideline(n->previous);
    show_cycle(n);
    progress_line_clear(&n->line);
    shared_memory_free(n->news, sizeof *n->news);
    if (has_passed) output_remark("seed %" PRIu64 " has recovered, and passes", n->seed);
}
