/* final_reads.h - reads a key of a store again, after a read of it has missed a write (miss.h). After two different
 * checksums, it asks for more of those instead.
 *
 * The clients stop, so that they do not overwrite the key, and the faults end. These steps take no
 * choices and have no observer. They therefore appear in no trace and no recording, and every replay of
 * the miss repeats them by itself. */
#ifndef FINAL_READS_H
#define FINAL_READS_H

#include <stdatomic.h>

#include "check/rules/check.h"

/* Does nothing, and returns false, unless the violation of the checks is one of these. If they have none afterwards, a
 * liveness phase can continue. `heartbeat` is as in struct simulator. */
[[nodiscard]] bool final_reads_run(struct cluster *c, struct checks *checks,
                                   _Atomic uint64_t *heartbeat);

#endif
