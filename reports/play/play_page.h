/* play_page.h - a page in which a reader takes over a run: the simulator itself, and a scenario. */
#ifndef PLAY_PAGE_H
#define PLAY_PAGE_H

#include <stddef.h>
#include <stdio.h>

/* The simulator as WebAssembly, made by the build. Size 0: the tools for it were missing. */
extern const unsigned char play_engine[];
extern const size_t play_engine_size;

/* The page gets the mutants that the scenario names. False: there is no memory, or the module of a mutant is
 * unreadable, which is printed. Errors of the file are left to the caller. */
[[nodiscard]] bool play_page_write(FILE *out, const char *title, const char *scenario);

#endif
