/* program_symbols.h - the functions in the symbol tables of the program and its libraries, and breakpoints at
 * those that take a lock. A lock without contention makes no system call, so only these reveal it. */
#ifndef PROGRAM_SYMBOLS_H
#define PROGRAM_SYMBOLS_H

#include <stddef.h>
#include <stdint.h>

/* These addresses now hold code of this real file, or they may hold anything else. */
void symbols_add(uint64_t address, size_t size, int real_file, uint64_t offset);
void symbols_forget(uint64_t address, size_t size);
/* The program changes the protection of these addresses, and they remain executable. */
void symbols_protect(uint64_t address, size_t size);
/* From then on, the locks of a mutex and the selects of Go are counted (call_counter.h). */
void symbols_examine_all(void);
/* The name of a function whose calls cannot be counted, or nullptr. */
extern const char *symbols_uncounted;
const char *symbols_function_at(uint64_t address); /* nullptr: it has no name. */

void breakpoints_arm(bool are_armed);
bool breakpoints_include(uint64_t address);

#endif
