/* shrink_choices.c - delta debugging on the list of choices. */
#include "shrink_choices.h"

#include <stdlib.h>
#include <string.h>

#include "hash.h"

enum { CHOICES_MAX = 1 << 20, SUBJECTS = 64 * 64 /* Every link has a stream. */ };

/* ---- a source with one stream for each label and subject ---- */

/* The data of a trial. The items are followed by `later`, and by the items of the record. */
struct edited_run {
    struct choices source; /* First, so that its function finds the rest. */
    struct cluster_config config;
    struct choice_list record;
    struct run_result result;
    uint64_t active_steps; /* Those that were not idle. */
    uint32_t *later;       /* By item: the next one of its stream, from 1; 0: none. */
    size_t count;
    struct choice items[];
};

/* The next unread item of a stream, from 1. A run may end by a crash, and cannot be relied on to clear
 * its streams, so a head counts only in the run that has set it. */
static uint32_t run_number;
static uint32_t *head_of(uint32_t label, uint16_t subject) {
    static struct head {
        uint32_t run_number, item;
    } heads[CHOICE_LABEL_COUNT][SUBJECTS];
    struct head *head = &heads[label][(subject >> 8) % 64 * 64 + subject % 64];
    if (head->run_number != run_number) *head = (struct head){run_number, 0};
    return &head->item;
}

/* An exhausted stream answers 0, and an answer to another bound is scaled. */
static uint32_t next_in_stream(struct choices *c, enum choice_label label, uint16_t subject,
                               uint32_t bound) {
    const struct edited_run *r = (const struct edited_run *)c;
    uint32_t *head = head_of(label, subject);
    if (*head == 0) return 0;
    const struct choice *item = &r->items[*head - 1];
    *head = r->later[*head - 1];
    return (uint32_t)((uint64_t)item->value * bound / item->bound);
}

static const struct violation *run_edited(struct simulator *s, void *data) {
    struct edited_run *r = data;
    r->source = (struct choices){.next = next_in_stream, .record = &r->record};
    r->record.count = 0;
    run_number++;
    for (size_t i = r->count; i-- > 0;) {
        uint32_t *head = head_of(r->items[i].label, r->items[i].subject);
        r->later[i] = *head;
        *head = (uint32_t)i + 1;
    }
    run_execute(s, &r->config, &r->source, &r->result);
    r->active_steps = s->cluster->steps - s->cluster->idle_steps;
    return &r->result.violation;
}

/* ---- candidates ---- */

struct search {
    struct trials *trials;
    const struct signature *failure;
    struct shrunk_run *best;
    uint64_t events; /* Of the best run. */
    /* The present series. */
    size_t span_size, position;
    bool may_cost_the_same;
};

/* The record of a candidate may be longer than its items, since exhausted streams still answer. */
static size_t record_capacity(const struct search *k) {
    enum { SLACK = 10000 };
    size_t capacity = 2 * k->best->record.count + SLACK;
    return capacity < CHOICES_MAX ? capacity : CHOICES_MAX;
}

/* Completes a candidate whose first `count` items are written, and returns its hash. */
static uint64_t finish(const struct search *k, struct edited_run *r, size_t count, uint32_t steps) {
    r->count = count;
    r->config = k->best->config;
    r->config.steps = steps;
    r->later = (uint32_t *)(r->items + count);
    r->record = (struct choice_list){(struct choice *)(r->later + count), 0, record_capacity(k)};
    return XXH3_64bits_withSeed(r->items, count * sizeof r->items[0], steps) | 1;
}

/* Later candidates need not inject faults beyond this failure. */
static void set_cost(struct shrunk_run *run, uint64_t cost) {
    run->cost = cost;
    if (cost < run->config.steps) run->config.steps = (uint32_t)cost + 1;
}

static bool accept_run(void *context, const struct trial *trial) {
    struct search *k = context;
    const struct edited_run *r = trial->data;
    uint64_t cost = trial->failure.signal_number != 0  ? trial->events
                    : r->result.outcome == RUN_STALLED ? r->config.steps
                                                       : r->active_steps;
    if (r->record.count > r->record.capacity) return false;
    if (cost > k->best->cost || (cost == k->best->cost && !k->may_cost_the_same)) return false;
    memcpy(k->best->record.items, r->record.items, r->record.count * sizeof r->items[0]);
    k->best->record.count = r->record.count;
    k->best->config = r->config;
    set_cost(k->best, cost);
    k->events = trial->events;
    return true;
}

static size_t search(struct search *k, uint64_t (*prepare)(void *, size_t, struct trial *),
                     size_t first, size_t end) {
    size_t count = k->best->record.count;
    const struct trial_series series = {.wanted = k->failure,
                                        .data_size =
                                            sizeof(struct edited_run) + count * sizeof(uint32_t) +
                                            (count + record_capacity(k)) * sizeof(struct choice),
                                        .events = k->events,
                                        .context = k,
                                        .prepare = prepare,
                                        .run = run_edited,
                                        .accept = accept_run};
    return trials_search(k->trials, &series, first, end);
}

/* ---- passes ---- */

/* A run that fails only after the best one has done so is useless, unless it is a stall. */
static void limit_events(const struct search *k, struct trial *trial) {
    if (k->failure->check != CHECK_PROGRESS && k->failure->signal_number == 0)
        trial->events_max = k->events + k->events / 8 + 1;
}

/* Takes the default answer to all choices of one label, such as every packet loss. */
static uint64_t without_label(void *context, size_t index, struct trial *trial) {
    const struct search *k = context;
    const struct choice_list *best = &k->best->record;
    struct edited_run *r = trial->data;
    size_t label = CHOICE_LABEL_COUNT - 1 - index;
    bool has_changed = false;
    if (choice_table[label].is_uniform) return 0;
    for (size_t i = 0; i < best->count; i++) {
        r->items[i] = best->items[i];
        has_changed = has_changed || (r->items[i].label == label && r->items[i].value != 0);
        if (r->items[i].label == label) r->items[i].value = 0;
    }
    limit_events(k, trial);
    return has_changed ? finish(k, r, best->count, k->best->config.steps) : 0;
}

static void clear_labels(struct search *k) {
    k->may_cost_the_same = true;
    for (size_t index = 0; index < CHOICE_LABEL_COUNT; index++)
        index = search(k, without_label, index, CHOICE_LABEL_COUNT);
    k->may_cost_the_same = false;
}

/* Spans overlap by half. The fault phase of a stall has no natural end, so it shrinks along with
 * its choices. */
static uint64_t without_span(void *context, size_t index, struct trial *trial) {
    const struct search *k = context;
    const struct choice_list *best = &k->best->record;
    struct edited_run *r = trial->data;
    size_t size = k->span_size, first = k->position + index * (size / 2);
    size_t rest = best->count - first - size;
    memcpy(r->items, best->items, first * sizeof best->items[0]);
    memcpy(r->items + first, best->items + first + size, rest * sizeof best->items[0]);
    uint32_t steps = k->best->config.steps;
    if (k->failure->check == CHECK_PROGRESS) steps -= (uint32_t)(steps * size / best->count);
    limit_events(k, trial);
    return finish(k, r, first + rest, steps);
}

static void drop_spans(struct search *k, size_t parts) {
    for (k->position = 0; k->best->cost > 0;) {
        size_t size = k->span_size = k->best->record.count / parts;
        if (size < 2 || k->position + size > k->best->record.count) return;
        size_t count = (k->best->record.count - k->position - size) / (size / 2) + 1;
        size_t index = search(k, without_span, 0, count);
        if (index == count) return;
        k->position += index * (size / 2);
    }
}

/* Short spans rarely help, and removing actions is better at them. */
static void shorten(struct search *k) {
    const size_t PARTS_MAX = 8;
    for (uint64_t cost = UINT64_MAX;
         k->best->cost < cost - cost / 4 && !trials_are_over(k->trials);) {
        cost = k->best->cost;
        for (size_t parts = 2; parts <= PARTS_MAX; parts *= 2) {
            drop_spans(k, parts);
        }
        clear_labels(k);
    }
}

/* ---- the first run ---- */

struct first_run {
    struct simulator *simulator;
    const struct cluster_config *config;
    struct choices choices;
    struct run_result result;
};

static void run_first(void *context) {
    struct first_run *r = context;
    run_execute(r->simulator, r->config, &r->choices, &r->result);
}

static bool record_first(struct search *k, const struct choices *choices) {
    enum { SECONDS_MAX = 60 };
    struct simulator *s = k->trials->simulator;
    const struct cluster *c = s->cluster;
    struct first_run r = {.simulator = s, .config = &k->best->config, .choices = *choices};
    struct crash crash;
    /* A record must hold every choice, including those that a random source does not ask for. */
    choice_ask_all(&r.choices);
    r.choices.record = &k->best->record;
    int signal_number = signature_trap(k->failure, s, run_first, &r, SECONDS_MAX, &crash);
    struct signature f = signature_of(s, &r.result.violation, signal_number, &crash);
    k->events = c->events;
    trials_count(k->trials, c->steps);
    set_cost(k->best, signal_number != 0                ? c->steps
                      : r.result.outcome == RUN_STALLED ? r.config->steps
                                                        : c->steps - c->idle_steps);
    return signature_matches(&f, k->failure) && k->best->record.count <= CHOICES_MAX;
}

bool shrink_choices(struct trials *trials, const struct cluster_config *config,
                    const struct choices *choices, const struct signature *failure,
                    struct shrunk_run *out) {
    struct search k = {.trials = trials, .failure = failure, .best = out};
    *out = (struct shrunk_run){
        .config = *config, .record = {malloc(CHOICES_MAX * sizeof(struct choice)), 0, CHOICES_MAX}};
    if (out->record.items == NULL || !record_first(&k, choices)) {
        free(out->record.items);
        return false;
    }
    trials_forget(trials);
    shorten(&k);
    return true;
}
