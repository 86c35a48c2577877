/* stored_members.h - with the fact `stores_members`, a follower uses a configuration once it is durable. */
#ifndef STORED_MEMBERS_H
#define STORED_MEMBERS_H

#include "check/rules/shadow.h"

/* True if the node may use these members although its log has later ones. */
bool stored_members_allow(const struct checks *k, const struct observation *o,
                          const struct node_members *members);

#endif
