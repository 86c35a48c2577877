/* summary_json.h - the JSON record with the totals of a campaign. merge.c reads it back. */
#ifndef SUMMARY_JSON_H
#define SUMMARY_JSON_H

#include "search/campaign/verdict.h"
#include "search/judge/summary.h"

void summary_print_json(const struct summary *summary, const struct verdict *verdict);

#endif
