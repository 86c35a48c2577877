/* sectors.h - the faults that the two disks of files share: torn writes and corrupt sectors. */
#ifndef SECTORS_H
#define SECTORS_H

#include "cluster.h"

/* The action that plans this tear. */
struct action sectors_tear_action(const struct cluster *c, node_id id, struct files_tear tear);
/* Performs that action. REQUIRES: the disk has files. */
enum action_status sectors_tear(struct cluster *c, const struct action *a);

/* Chooses one of `count` sectors for an ACTION_CORRUPT, and what happens to it: it reads as zeros,
 * has a flipped bit, holds another sector or, if `may_forge`, one of another Raft group. False: no
 * corruption was chosen. */
[[nodiscard]] bool sectors_choose_corruption(struct cluster *c, enum choice_label label,
                                             uint32_t count, bool may_forge,
                                             struct action *corruption);
/* True if the action names only sectors and bits that a disk of `count` sectors has. */
bool sectors_exist(const struct action *corruption, uint32_t count);
/* Carries out the action. The sector gets `bytes`, unless the action derives its new content. */
void sectors_corrupt(struct cluster *c, const struct action *corruption,
                     uint8_t bytes[FILES_SECTOR]);

#endif
