/* json_printer.h - the format for programs: one record in each line of stdout. */
#ifndef JSON_PRINTER_H
#define JSON_PRINTER_H

#include "app/output/format.h"

extern const struct format json_format;

/* Prints only the record of a warning or an error. */
void json_put_notice(const struct notice *n);

#endif
