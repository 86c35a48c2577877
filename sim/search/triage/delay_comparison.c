/* delay_comparison.c - collects the delays that the nodes log in two runs, and compares them. */
#include "delay_comparison.h"

#include <string.h>

#include "base/os/shared_memory.h"
#include "check/describe/performed_text.h"
#include "node/catalog/node_facts.h"
#include "search/campaign/job.h"

constexpr int DELAYS_MAX = 4096;

struct delay_list {
    struct observer observer;
    uint64_t last_step; /* Later delays may differ merely because the runs do. */
    uint32_t count;
    struct logged_delay {
        uint64_t step; /* 0: the list has ended. */
        char place[DELAY_PLACE_SIZE];
    } items[DELAYS_MAX];
};

static void observe_delays(struct observer *self, const struct cluster *c,
                           const struct performed *p) {
    struct delay_list *list = (struct delay_list *)self;
    if (c->steps > list->last_step) return;
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        const char *place = f->type == FACT_LOG ? performed_text_delay(f->u.text) : nullptr;
        if (place == nullptr || place == f->u.text || list->count == DELAYS_MAX) continue;
        struct logged_delay *delay = &list->items[list->count++];
        struct text t = text_begin(delay->place, sizeof delay->place);
        text_add_printable(&t, place + strlen(" in "));
        delay->step = c->steps;
    }
}

static bool collect(const struct campaign *c, uint64_t seed, const struct seed_list *after,
                    struct delay_list *out) {
    static struct job_result result;
    struct campaign campaign = *c;
    campaign.after = *after;
    struct job job = job_of_seed(&campaign, seed, nullptr);
    out->observer.observe = observe_delays;
    job.observer = &out->observer;
    job.is_quiet = true;
    return job_run(&job, &result);
}

static void compare(const struct delay_list *fresh, const struct delay_list *later,
                    struct moved_delay *out) {
    for (uint32_t i = 0; i < DELAYS_MAX; i++) {
        const struct logged_delay *a = &fresh->items[i], *b = &later->items[i];
        if (a->step == b->step && strcmp(a->place, b->place) == 0) continue;
        out->step = a->step != 0 && (b->step == 0 || a->step < b->step) ? a->step : b->step;
        if (a->step == out->step) memcpy(out->fresh, a->place, sizeof out->fresh);
        if (b->step == out->step) memcpy(out->later, b->place, sizeof out->later);
        return;
    }
}

void delay_comparison_run(const struct campaign *c, uint64_t seed, struct nondeterminism *n) {
    if (n->diagnosis.cause != CAUSE_EARLIER_RUNS || !node_has_tasks(c->impl)) return;
    struct delay_list *lists = shared_memory_new(2 * sizeof *lists);
    if (lists == nullptr) return;
    struct seed_list before = {0}, after = n->diagnosis.after;
    if (n->divergence.is_in_one_process) {
        before = after;
        seed_list_add(&after, seed);
    }
    lists[0].last_step = lists[1].last_step = nondeterminism_first_step(n);
    if (collect(c, seed, &before, &lists[0]) && collect(c, seed, &after, &lists[1]))
        compare(&lists[0], &lists[1], &n->moved_delay);
    shared_memory_free(lists, 2 * sizeof *lists);
}
