/* detect.c - distributes trials over slots, and summarizes their samples. */
#include "detect.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/interrupt.h"

/* ---- the benchmark ---- */

struct bench {
    const struct detection *detection;
    struct detect_trial *slots;
    uint32_t slot_count;
    uint32_t row, trial; /* The next trial; `trial` is detection->trials once all have started. */
    uint32_t done;
    bool has_changed;
    const char *problem; /* nullptr: there is none. */
};

static const char *describe_os_error(void) {
    static char text[sizeof os_error.operation + 140];
    snprintf(text, sizeof text, "cannot start a trial: %s: %s", os_error.operation,
             os_error_cause(&os_error));
    return text;
}

/* Returns the number of trials of a row. The model checker is deterministic, so it gets one. */
static uint32_t detect_trial_count(const struct detection *d, uint32_t row) {
    return d->rows[row].method == METHOD_EXPLORE ? 1 : d->trials;
}

/* Advances to the next row that has a trial of the current number. */
static void advance(struct bench *b) {
    const struct detection *d = b->detection;
    do {
        b->row++;
        if (b->row < d->row_count) continue;
        b->row = 0;
        b->trial++;
    } while (b->trial < d->trials && b->trial >= detect_trial_count(d, b->row));
}

static void poll_slot(struct bench *b, struct detect_trial *t) {
    const struct detection *d = b->detection;
    if (t->experiment == nullptr) {
        if (b->trial == d->trials) return;
        struct detect_sample *samples = detect_sample_at(d, b->row, b->trial, ORACLE_ANY);
        if (!detect_trial_start(t, &d->rows[b->row], b->trial, samples, d->has_client))
            b->problem = describe_os_error();
        advance(b);
        return;
    }
    enum detect_trial_state state = detect_trial_poll(t);
    b->has_changed |= state != TRIAL_RUNNING;
    b->done += state == TRIAL_DONE;
    if (state == TRIAL_FAILED)
        b->problem = t->experiment->method == METHOD_FUZZ ? "a fuzz target exited unexpectedly"
                                                          : describe_os_error();
}

static bool make_slots(struct bench *b) {
    b->slots = calloc(b->detection->workers, sizeof *b->slots);
    if (b->slots == nullptr) return os_fail_allocation();
    while (b->slot_count < b->detection->workers)
        if (!detect_trial_new(&b->slots[b->slot_count++])) return false;
    return true;
}

const char *detect_run(const struct detection *detection) {
    struct bench b = {.detection = detection};
    uint32_t trials = 0, pause_us = 0;
    for (uint32_t i = 0; i < detection->row_count; i++) trials += detect_trial_count(detection, i);
    if (!make_slots(&b)) b.problem = describe_os_error();
    while (b.done < trials && !interrupt_signal && b.problem == nullptr) {
        b.has_changed = false;
        for (uint32_t i = 0; i < b.slot_count && b.problem == nullptr; i++)
            poll_slot(&b, &b.slots[i]);
        detection->progress(detection->context, b.done, trials);
        if (b.has_changed) pause_us = 0;
        else subprocess_backoff(&pause_us);
    }
    for (uint32_t i = 0; i < b.slot_count; i++) detect_trial_free(&b.slots[i]);
    free(b.slots);
    return b.problem;
}

/* ---- statistics ---- */

static int compare_numbers(const void *a, const void *b) {
    double x = *(const double *)a, y = *(const double *)b;
    return (x > y) - (x < y);
}

/* `values` are from the trials that detected the bug. The other trials count as larger. */
static struct detect_range range_of(double *values, uint32_t detected, uint32_t trials) {
    qsort(values, detected, sizeof values[0], compare_numbers);
    uint32_t half = (trials + 1) / 2, most = (trials * 9 + 9) / 10;
    return (struct detect_range){.median = detected >= half && half > 0 ? values[half - 1] : -1,
                                 .p90 = detected >= most && most > 0 ? values[most - 1] : -1};
}

void detect_summarize(const struct detection *detection, uint32_t row, enum detect_oracle oracle,
                      struct detect_summary *out) {
    *out = (struct detect_summary){0};
    double steps[DETECT_TRIALS_MAX], seconds[DETECT_TRIALS_MAX], statements[DETECT_TRIALS_MAX];
    uint32_t shrunk = 0;
    for (uint32_t trial = 0; trial < detection->trials; trial++) {
        const struct detect_sample *s = detect_sample_at(detection, row, trial, oracle);
        out->trials += s->is_done;
        if (!s->is_done || !s->is_detected) continue;
        steps[out->detected] = (double)s->steps;
        seconds[out->detected++] = s->seconds;
        out->by_check[s->check]++;
        if (s->statements > 0) statements[shrunk++] = s->statements;
    }
    out->steps = (struct detect_range){-1, -1};
    if (detection->rows[row].method != METHOD_FUZZ)
        out->steps = range_of(steps, out->detected, out->trials);
    out->seconds = range_of(seconds, out->detected, out->trials);
    out->statements = range_of(statements, shrunk, shrunk).median;
}
