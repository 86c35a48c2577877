/* named_outputs.h - checks the outputs that several commands share, before anything runs. */
#ifndef NAMED_OUTPUTS_H
#define NAMED_OUTPUTS_H

#include "common_options.h"

/* Returns false, after printing why, if the file of --junit or --export cannot be written. Call it again
 * after declaring further inputs with store_spare(). */
[[nodiscard]] bool named_outputs_probe(const struct common_options *o);

#endif
