/* server_launch.h - turns a command of a description into the data of LINK_START.
 *
 * A path influences a run, even by its length. So the description's directory is always /project, and a program
 * from outside of it and of the system is always below /program. */
#ifndef SERVER_LAUNCH_H
#define SERVER_LAUNCH_H

#include "server_description.h"
#include "server_link.h"

/* Returns the key of that command in a description. */
const char *launch_role_name(enum link_role);

/* Fills at most LINK_DATA_MAX bytes, and returns their number, or 0 with a problem. */
size_t launch_prepare(const struct server_description *, enum link_role, const struct host_config *,
                      char *out, struct text *problem);
/* Sets the members that never change. */
void launch_fill_link(struct server_link *, const struct server_description *, enum link_role,
                      const struct host_config *);
/* Tries all commands. `hash` then identifies the description, and the programs and files that it names. */
[[nodiscard]] bool launch_check(const struct server_description *, uint64_t *hash,
                                struct text *problem);

#endif
