/* simulated_process.c - the table of processes, each with an address space and an image. */
#include "simulated_process.h"

#include <stdlib.h>

#include "linux/kernel/files/page_cache.h"
#include "linux/kernel/random_bytes.h"
#include "linux/kernel/threads/scheduler.h"
#include "process_constructors.h"
#include "process_failure.h"
#include "process_heap.h"
#include "process_image.h"
#include "runtime_services.h"
#include "thread_stacks.h"
#include "thread_storage.h"

struct simulated_process {
    struct memory_space memory;
    struct image *image;
    bool is_used;
};

/* It belongs to no process. */
static struct table {
    struct simulated_process processes[MEMORY_SPACES], *current;
} *table;

bool simulated_process_prepare(bool is_node) {
    if (!memory_claim(is_node)) return false;
    table = kernel_map_shared(0, sizeof *table);
    failure_prepare();
    stacks_prepare();
    image_add_libraries();
    heap_end_constructors(constructors_are_repeated());
    image_freeze();
    return true;
}

/* nullptr: the globals get their first values. */
static void swap_in(const struct image *image, struct simulated_process *next) {
    image_swap(table->current != nullptr ? table->current->image : nullptr, image);
    table->current = next;
    failure_note_swap();
}

struct simulated_process *simulated_process_start(uint32_t number, uint64_t seed) {
    if (table->processes[number].is_used) number = HOST_NODE_MAX + 1;
    while (number < MEMORY_SPACES && table->processes[number].is_used) number++;
    if (number == MEMORY_SPACES) runtime_services->shortage("start another process with threads");
    struct simulated_process *process = &table->processes[number];
    if (process->image == nullptr) {
        process->image = image_new();
        memory_assign(&process->memory, number);
    }
    process->is_used = true;
    runtime_services->start_ticks();
    swap_in(nullptr, process);
    constructors_undo();
    memory_current = &process->memory;
    heap_start();
    random_start(seed);
    scheduler_start();
    constructors_repeat();
    return process;
}

void simulated_process_enter(struct simulated_process *process) {
    runtime_services->start_ticks(); /* The program may have forked since the process started. */
    if (table->current != process) swap_in(process->image, process);
}

/* Its globals stay in place until the next swap, which discards them. */
void simulated_process_drop(struct simulated_process *process) {
    simulated_process_enter(process);
    page_cache_drop();
    memory_drop_pages();
    heap_drop();
    memory_current = nullptr;
    process->is_used = false;
    table->current = nullptr;
}

void simulated_process_unload(void) {
    if (table == nullptr) return;
    swap_in(nullptr, nullptr);
    storage_serve_constructors();
}

/* ---- a call that takes no time ---- */

struct call {
    void (*function)(void *);
    void *argument;
};

static void *call_main(void *argument) {
    const struct call *call = argument;
    call->function(call->argument);
    return nullptr;
}

/* Returns false if waiting longer is pointless. */
static bool skip_to_next_deadline(uint64_t limit_us) {
    const uint64_t deadline_us = scheduler_next_deadline();
    if (deadline_us > limit_us) return false;
    if (deadline_us > kernel_host->now_us) {
        kernel_host->wall_us += deadline_us - kernel_host->now_us;
        kernel_host->now_us = deadline_us;
    }
    scheduler_wake_expired();
    return true;
}

bool simulated_process_call(void (*function)(void *), void *argument) {
    constexpr int SKIPPED_US_MAX = 60 * 1000 * 1000;
    constexpr int SKIPS_MAX = 100 * 1000;
    const uint64_t limit_us = kernel_host->now_us + SKIPPED_US_MAX;
    struct call call = {function, argument};
    struct thread *thread = failure_has_occurred() ? nullptr : scheduler_spawn(call_main, &call, 0);
    if (thread == nullptr) return false;
    scheduler_run();
    for (uint32_t skips = 0; thread->state != THREAD_DONE && !failure_has_occurred(); skips++) {
        if (skips < SKIPS_MAX && skip_to_next_deadline(limit_us)) scheduler_run();
        else
            failure_report(SITE_NONE, "call blocks",
                           "start(), or a call of a state machine, does not return "
                           "within a minute of simulated time");
    }
    page_cache_write_back();
    if (failure_has_occurred()) return false;
    free(thread);
    return true;
}
