/* shrink_choices.c - delta debugging on the list of choices. */
#include "shrink_choices.h"

#include <stdlib.h>
#include <string.h>

enum { CHOICES_MAX = 1 << 20, SUBJECTS = 64 * 64 /* Every link has a stream. */ };

/* ---- a source with one stream for each label and subject ---- */

struct streams {
    struct choices source;       /* First, so that its function finds the rest. */
    struct choice *items;        /* The candidate. */
    uint32_t later[CHOICES_MAX]; /* By item: the next one of its stream, from 1; 0: none. */
    uint32_t heads[CHOICE_LABEL_COUNT][SUBJECTS]; /* The next unread item, likewise. */
};

static uint32_t *head_of(struct streams *s, uint32_t label, uint16_t subject) {
    return &s->heads[label][(subject >> 8) % 64 * 64 + subject % 64];
}

/* An exhausted stream answers 0, and an answer to another bound is scaled. */
static uint32_t next_in_stream(struct choices *c, enum choice_label label, uint16_t subject,
                               uint32_t bound) {
    struct streams *s = (struct streams *)c;
    uint32_t *head = head_of(s, label, subject);
    if (*head == 0) return 0;
    const struct choice *item = &s->items[*head - 1];
    *head = s->later[*head - 1];
    return (uint32_t)((uint64_t)item->value * bound / item->bound);
}

static void open_streams(struct streams *s, size_t count) {
    s->source = (struct choices){.next = next_in_stream};
    for (size_t i = count; i-- > 0;) {
        uint32_t *head = head_of(s, s->items[i].label, s->items[i].subject);
        s->later[i] = *head;
        *head = (uint32_t)i + 1;
    }
}

static void close_streams(struct streams *s, size_t count) {
    for (size_t i = 0; i < count; i++) *head_of(s, s->items[i].label, s->items[i].subject) = 0;
}

/* ---- candidates ---- */

struct search {
    struct simulator *simulator;
    const struct signature *failure;
    shrink_stop *stops;
    void *context;
    struct shrunk_run best, tried;
    struct choices *choices; /* Of the run that is being tried. */
    struct run_result result;
    struct streams streams;
};

static void execute(void *context) {
    struct search *k = context;
    run_execute(k->simulator, &k->tried.config, k->choices, &k->result);
}

/* The run becomes the best one if it has the failure, at a cost of at most `cost_max`. */
static bool try_run(struct search *k, struct choices *choices, uint64_t cost_max) {
    struct crash crash;
    k->choices = choices;
    k->tried.record.count = 0;
    k->result = (struct run_result){0};
    choices->record = &k->tried.record;
    int signal_number = signature_trap(k->failure, k->simulator, execute, k, &crash);
    struct signature f = signature_of(k->simulator, &k->result.violation, signal_number, &crash);
    if (!signature_matches(&f, k->failure) || k->tried.record.count > CHOICES_MAX) return false;
    const struct cluster *c = k->simulator->cluster;
    bool is_stall = signal_number == 0 && k->result.outcome == RUN_STALLED;
    k->tried.cost = is_stall ? k->tried.config.steps : c->steps - c->idle_steps;
    if (k->tried.cost > cost_max) return false;
    /* Later candidates need not run beyond this failure. */
    if (k->tried.cost < k->tried.config.steps) k->tried.config.steps = (uint32_t)k->tried.cost + 1;
    struct shrunk_run replaced = k->best;
    k->best = k->tried;
    k->tried = replaced;
    return true;
}

/* Tries the first `count` items of the streams, with that many steps of faults. */
static bool try_items(struct search *k, size_t count, uint32_t steps, uint64_t cost_max) {
    k->tried.config = k->best.config;
    k->tried.config.steps = steps;
    open_streams(&k->streams, count);
    bool is_better = try_run(k, &k->streams.source, cost_max);
    close_streams(&k->streams, count);
    return is_better;
}

/* ---- passes ---- */

/* Takes the default answer to all choices of one label, such as every packet loss. */
static void clear_labels(struct search *k) {
    for (uint32_t label = CHOICE_LABEL_COUNT; label-- > 0;) {
        const struct choice_list *best = &k->best.record;
        bool has_changed = false;
        if (choice_table[label].is_uniform) continue;
        for (size_t i = 0; i < best->count; i++) {
            struct choice *item = &k->streams.items[i];
            *item = best->items[i];
            has_changed = has_changed || (item->label == label && item->value != 0);
            if (item->label == label) item->value = 0;
        }
        if (has_changed && !k->stops(k->context))
            try_items(k, best->count, k->best.config.steps, k->best.cost);
    }
}

/* The fault phase of a stall has no natural end, so it shrinks along with its choices. */
static bool try_without(struct search *k, size_t first, size_t count) {
    const struct choice_list *best = &k->best.record;
    size_t rest = best->count - first - count;
    memcpy(k->streams.items, best->items, first * sizeof best->items[0]);
    memcpy(k->streams.items + first, best->items + first + count, rest * sizeof best->items[0]);
    uint32_t steps = k->best.config.steps;
    if (k->failure->check == CHECK_PROGRESS) steps -= (uint32_t)(steps * count / best->count);
    return try_items(k, first + rest, steps, k->best.cost - 1);
}

/* Spans overlap by half. Short ones rarely help, and removing actions is better at them. */
static void drop_spans(struct search *k) {
    enum { PARTS_MAX = 32 };
    for (size_t parts = 2; parts <= PARTS_MAX; parts *= 2)
        for (size_t first = 0;;) {
            size_t size = k->best.record.count / parts;
            if (size < 2 || first + size > k->best.record.count) break;
            if (k->best.cost == 0 || k->stops(k->context)) return;
            if (!try_without(k, first, size)) first += size / 2;
        }
}

static bool search(struct search *k, const struct cluster_config *config, struct choices choices) {
    k->tried.config = *config;
    if (!try_run(k, &choices, UINT64_MAX)) return false;
    for (uint64_t cost = UINT64_MAX; k->best.cost < cost && !k->stops(k->context);) {
        cost = k->best.cost;
        drop_spans(k);
        clear_labels(k);
    }
    return true;
}

static struct choice_list new_list(void) {
    return (struct choice_list){malloc(CHOICES_MAX * sizeof(struct choice)), 0, CHOICES_MAX};
}

bool shrink_choices(struct simulator *s, const struct cluster_config *config,
                    const struct choices *choices, const struct signature *failure,
                    shrink_stop *stops, void *context, struct shrunk_run *out) {
    struct search *k = calloc(1, sizeof *k);
    if (k == NULL) return false;
    k->simulator = s;
    k->failure = failure;
    k->stops = stops;
    k->context = context;
    k->best.record = new_list();
    k->tried.record = new_list();
    k->streams.items = new_list().items;
    /* A record must hold every choice, including those that a random source does not ask for. */
    struct choices first = *choices;
    choice_ask_all(&first);
    bool is_found = k->best.record.items != NULL && k->tried.record.items != NULL &&
                    k->streams.items != NULL && search(k, config, first);
    if (is_found) *out = k->best;
    else free(k->best.record.items);
    free(k->tried.record.items);
    free(k->streams.items);
    free(k);
    return is_found;
}
