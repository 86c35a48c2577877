/* text_printer.h - the format for a terminal. */
#ifndef TEXT_PRINTER_H
#define TEXT_PRINTER_H

#include "app/output/format.h"

extern const struct format text_format;

#endif
