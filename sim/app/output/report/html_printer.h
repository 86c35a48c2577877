/* html_printer.h - the HTML report of a finding, and the overview of a campaign. */
#ifndef HTML_PRINTER_H
#define HTML_PRINTER_H

#include "search/campaign/verdict.h"
#include "search/judge/summary.h"
#include "search/triage/finding.h"

/* The `draw` of struct printer. */
void html_draw_finding(struct finding *f);

/* Saves the record of a campaign, and for a merge also its page. Returns the directory of the former, or the path of the latter,
 * or nullptr. The verdict gets what cannot be written. */
const char *html_save_overview(const struct summary *s, struct verdict *v);

#endif
