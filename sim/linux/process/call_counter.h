/* call_counter.h - makes a function yield after 4,096 calls without a system call, because its caller may be polling.
 *
 *     function:  jmp ------>  count, and perhaps call sched_yield()
 *                             the instructions that the jump has replaced
 *                ...  <------ jmp
 *
 * A breakpoint would need no knowledge of instructions, but is a thousand times slower. */
#ifndef CALL_COUNTER_H
#define CALL_COUNTER_H

#include <stdint.h>

constexpr int CALL_COUNTER_REACH = 32; /* It changes at most so many bytes of the function. */

/* Returns false, and changes nothing, if the first instructions of this writable function cannot be moved. */
[[nodiscard]] bool call_counter_install(uint8_t *function);

#endif
