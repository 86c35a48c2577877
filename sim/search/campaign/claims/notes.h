/* notes.h - the notes of a verdict: what the user has asked for, and what else limits the meaning of a result. */
#ifndef NOTES_H
#define NOTES_H

#include "search/campaign/verdict.h"

/* Notes the checks and signatures that the options leave out, and the entries of `known` that have matched nothing.
 * `known` may be nullptr.  */
void notes_add_options(struct verdict *v, const struct campaign *c, const struct known_list *known);
/* So many runs had a wrong outcome of an ignored signature. */
void notes_add_ignored_harm(struct verdict *v, uint64_t runs);
/* Notes what the runs of a campaign have left untested. */
void notes_add_campaign(struct verdict *v, const struct campaign *c,
                        const struct campaign_result *r);

#endif
