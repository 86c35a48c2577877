/* instruction_counter.h - counts the user-mode instructions of this process with a hardware
 * performance counter. */
#ifndef INSTRUCTION_COUNTER_H
#define INSTRUCTION_COUNTER_H

#include <stdint.h>

/* Starts a counter and returns its descriptor, or -1 if the system provides none. */
int instruction_counter_start(void);
/* Closes the counter and returns its value, or 0 if it cannot be read. */
uint64_t instruction_counter_stop(int counter);

#endif
