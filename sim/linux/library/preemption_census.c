/* preemption_census.c - compares the number of locks with that of the switches between threads. A
 * futex does not count: it is called only under contention, which needs an earlier preemption. */
#include "preemption_census.h"

#include <stdatomic.h>
#include <sys/mman.h>

#include "coverage_hooks.h"
#include "linux/kernel/kernel.h"

/* All workers share these. nullptr if there was no memory for them. */
static struct totals {
    _Atomic uint64_t switches, locks;
} *totals;

static uint64_t noted_switches, noted_locks;

void census_prepare(void) {
    const long address =
        REAL(mmap, 0, sizeof *totals, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1);
    if (address > 0) totals = (struct totals *)address;
}

/* A process reports only when its switches have doubled, so workers rarely compete for the totals. */
void census_note(uint64_t switches, uint64_t locks) {
    if (switches <= 2 * noted_switches || totals == nullptr) return;
    totals->switches += switches - noted_switches;
    totals->locks += locks - noted_locks;
    noted_switches = switches;
    noted_locks = locks;
}

bool census_lacks_points(void) {
    constexpr int SWITCHES_MIN = 64;
    constexpr int SWITCHES_PER_LOCK = 50;
    return !coverage_counts_blocks && totals != nullptr && totals->switches >= SWITCHES_MIN &&
           totals->locks * SWITCHES_PER_LOCK < totals->switches;
}
