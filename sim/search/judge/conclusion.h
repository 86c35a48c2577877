/* conclusion.h - completes the verdict of a campaign, or of its merged shards, from the totals. */
#ifndef CONCLUSION_H
#define CONCLUSION_H

#include "search/campaign/verdict.h"
#include "search/triage/common_options.h"
#include "summary.h"

/* Afterwards only a failure to write the results can change the verdict. */
void conclusion_draw(const struct common_options *o, const struct summary *s, struct verdict *v);

#endif
