/* hosted_view.h - the view of a hosted node describes the end of its event, so it is shown only with
 * the event's last calls, and not at all if a crash comes first. Until then the view is behind, and
 * others may already act on what the node has sent. The checks allow for that (unseen.h).
 * A deferred status keeps the view behind in the same way, for several events. */
#ifndef HOSTED_VIEW_H
#define HOSTED_VIEW_H

#include "hosted_state.h"

/* Ends the event, and shows the view. If the node fails to report, its last call says how. */
void hosted_view_show(struct cluster *c, node_id id, struct instance *in);
/* Keeps the old view, and notes what is known of the end of the event (struct held_status). */
void hosted_view_hold(struct cluster *c, node_id id, struct instance *in);

#endif
