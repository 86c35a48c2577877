/* detect_table.h - prints the results of the mutant detection benchmark. */
#ifndef DETECT_TABLE_H
#define DETECT_TABLE_H

#include "base/os/terminal/output.h"
#include "search/bench/detect.h"

/* Text has Markdown tables and a summary per method. JSON has a record per row and oracle. */
void detect_table_print(const struct detection *d, enum output_format format);

#endif
