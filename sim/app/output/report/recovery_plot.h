/* recovery_plot.h - the histogram of a campaign's recovery times, as a section of its HTML page. */
#ifndef RECOVERY_PLOT_H
#define RECOVERY_PLOT_H

#include "search/campaign/recovery_times.h"

/* Writes nothing if no run has recovered. */
void recovery_plot_write(FILE *out, const struct recovery_times *r);

#endif
