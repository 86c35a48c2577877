/* file_faults.h - faults of the files of a node (sim/host/files.h). Part of the cluster: only
 * its files use it. */
#ifndef FILE_FAULTS_H
#define FILE_FAULTS_H

#include "cluster.h"

/* Prepares a hosted node's files for its next event. */
void file_faults_prepare(struct cluster *c, node_id id);
/* The action that plans this tear. */
struct action file_faults_tear(const struct cluster *c, node_id id, struct files_tear tear);
/* A hosted node that has just restarted may crash at one of the file calls of its recovery. */
void file_faults_interrupt(struct cluster *c, node_id id) __attribute__((cold));

/* Chooses the sector of an ACTION_DAMAGE, and what happens to it. False: none was chosen. */
bool file_faults_choose_damage(struct cluster *c, enum choice_label label, struct action *damage)
    __attribute__((cold));
/* Carries out that action. False: the node refuses to start from the result. */
bool file_faults_damage(struct cluster *c, const struct action *damage) __attribute__((cold));

#endif
