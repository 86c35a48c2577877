/* preemption_census.h - counts whether a library's threads can be preempted at all, in all workers. */
#ifndef PREEMPTION_CENSUS_H
#define PREEMPTION_CENSUS_H

#include <stdint.h>

/* Call it before the program forks. */
void census_prepare(void);
/* Takes the totals of the current process, which has had several threads. */
void census_note(uint64_t switches, uint64_t locks);
/* True if those processes have had almost no preemption points. */
bool census_lacks_points(void);

#endif
