/* json_fields.h - describes the records of --format json, for `raftsim list json`. */
#ifndef JSON_FIELDS_H
#define JSON_FIELDS_H

#include <stdio.h>

void json_fields_print(FILE *out);

#endif
