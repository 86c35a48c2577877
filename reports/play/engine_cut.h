/* engine_cut.h - leaves the mutants that a scenario does not name out of the engine. They are most of its
 * code, and Chromium compiles at most 8 MiB synchronously, as pages do. */
#ifndef ENGINE_CUT_H
#define ENGINE_CUT_H

#include "reports/packed.h"

/* Adds the WebAssembly module, in which each function of those mutants only traps. */
void engine_cut(struct packed *out, const unsigned char *module, size_t size, const char *scenario);

#endif
