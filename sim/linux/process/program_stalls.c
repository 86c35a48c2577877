#include "program_stalls.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/common/stall_place.h"
#include "link_host.h"
#include "linux/kernel/threads/scheduler.h"
#include "program_calls.h"
#include "program_symbols.h"

/* A stall that names its place waits for it beyond the event. */
static struct {
    uint32_t place; /* 0: none. */
    uint64_t duration_us, expiry_us;
} planned;

void stalls_begin_event(void) {
    struct host_schedule *schedule = &node_link->schedule;
    if (node_link->now_us > planned.expiry_us) planned.place = 0;
    if (schedule->stall_point < STALL_PLACE_FLAG) return;
    planned.place = schedule->stall_point;
    planned.duration_us = schedule->stall_us;
    planned.expiry_us = node_link->now_us + node_link->election_us;
    schedule->stall_point = 0;
}

bool stalls_are_due(void) { return node_link->schedule.stall_point != 0 || planned.place != 0; }

static void stall(uint64_t duration_us, const char *place) {
    char line[STALL_PLACE_SIZE + 64];
    snprintf(line, sizeof line, "stall of %" PRIu64 "us in %s", duration_us, place);
    kernel_host->log(kernel_host, line);
    scheduler_wait(
        (struct wait){.reason = WAIT_STALL, .deadline_us = kernel_host->now_us + duration_us});
}

static void reach(const char *place, bool is_counted) {
    struct host_schedule *schedule = &node_link->schedule;
    if (planned.place == stall_place_hash(place)) {
        planned.place = 0;
        stall(planned.duration_us, place);
    } else if (is_counted && schedule->stall_point != 0 && --schedule->stall_point == 0) {
        stall(schedule->stall_us, place);
    }
}

void stalls_reach_call(long number) {
    if (stalls_are_due() && program_call_may_stall(number, true))
        reach(system_call_name(number),
              program_call_may_stall(number, node_link->settings.stalls_at_all_calls));
}

void stalls_reach_lock(uint64_t return_address) {
    const char *caller = symbols_function_at(return_address);
    reach(caller != nullptr ? caller : "a lock", true);
}
