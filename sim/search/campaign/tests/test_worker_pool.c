/* test_worker_pool.c - the order of results, the reuse of workers, and tasks that are dropped. The
 * tests of campaigns and batches cover crashes, hangs and kills. */
#include "search/campaign/worker_pool.h"

#include <criterion/criterion.h>
#include <unistd.h>

#include "node/catalog/nodes.h"

constexpr int TASKS = 8;
constexpr int WORKERS = 3;
constexpr int ENDLESS = 5;

struct task {
    uint32_t number, earlier; /* `earlier` counts the tasks that its process has run before it. */
    _Atomic bool is_cancelled;
};

struct record {
    uint32_t dispatched, merged, unmerged_max, reused;
    uint32_t order[TASKS];
    bool has_endless;
};

static bool next(void *context, void *state) {
    struct record *r = context;
    if (r->dispatched == TASKS) return false;
    ((struct task *)state)->number = r->dispatched++;
    if (r->dispatched - r->merged > r->unmerged_max) r->unmerged_max = r->dispatched - r->merged;
    return true;
}

/* The first task is the slowest, so that later ones are done before it. */
static void run(void *context, void *state) {
    static uint32_t count;
    struct task *task = state;
    task->earlier = count++;
    if (task->number == 0) usleep(50000);
    while (task->number == ENDLESS && ((struct record *)context)->has_endless &&
           !task->is_cancelled)
        usleep(1000);
}

static bool is_obsolete(void *context, const void *state) {
    return ((struct record *)context)->has_endless &&
           ((const struct task *)state)->number == ENDLESS;
}

static bool merge(void *context, const void *state) {
    struct record *r = context;
    const struct task *task = state;
    r->order[r->merged++] = task->number;
    r->reused += task->earlier > 0;
    return true;
}

static void progress(void *context, const struct pool_task *oldest) { (void)context, (void)oldest; }

static struct worker_pool pool_of(struct record *r) {
    return (struct worker_pool){.workers = WORKERS,
                                .state_size = sizeof(struct task),
                                .context = r,
                                .next = next,
                                .run = run,
                                .is_obsolete = is_obsolete,
                                .merge = merge,
                                .progress = progress};
}

Test(worker_pool, merges_in_order_within_its_limit) {
    struct record r = {0};
    struct worker_pool pool = pool_of(&r);
    pool.tasks_max = WORKERS + 1;
    cr_assert(worker_pool_run(&pool));
    cr_assert_eq(r.merged, TASKS);
    for (uint32_t i = 0; i < TASKS; i++) cr_expect_eq(r.order[i], i);
    cr_expect_leq(r.unmerged_max, pool.tasks_max);
    cr_expect_eq(r.reused, TASKS - WORKERS);
}

Test(worker_pool, isolated_tasks_share_no_process) {
    struct record r = {0};
    struct worker_pool pool = pool_of(&r);
    pool.isolates_tasks = true;
    cr_assert(worker_pool_run(&pool));
    cr_expect_eq(r.merged, TASKS);
    cr_expect_eq(r.reused, 0);
}

Test(worker_pool, does_not_wait_for_an_obsolete_task, .timeout = 60) {
    struct record r = {.has_endless = true};
    struct worker_pool pool = pool_of(&r);
    cr_assert(worker_pool_run(&pool));
    cr_assert_eq(r.merged, TASKS - 1);
    cr_expect_eq(r.order[ENDLESS], ENDLESS + 1);
}

static void cancel(void *state) { ((struct task *)state)->is_cancelled = true; }

/* Returns the number of merged tasks whose process had run another one. */
static uint32_t run_on_kept_worker(struct worker_set *kept, size_t state_size) {
    struct record r = {.has_endless = true};
    struct worker_pool pool = pool_of(&r);
    pool.workers = 1;
    pool.state_size = state_size;
    pool.kept = kept;
    pool.cancel = cancel;
    cr_assert(worker_pool_run(&pool));
    cr_assert_eq(r.merged, TASKS - 1);
    return r.reused;
}

Test(worker_pool, a_kept_worker_survives_cancellations_until_its_memory_is_too_small,
     .timeout = 60) {
    struct worker_set kept = {0};
    cr_expect_eq(run_on_kept_worker(&kept, sizeof(struct task)), TASKS - 2);
    cr_expect_eq(run_on_kept_worker(&kept, 1 << 10), TASKS - 1);
    cr_expect_eq(run_on_kept_worker(&kept, 2 << 20), TASKS - 2);
    worker_set_close(&kept);
}
