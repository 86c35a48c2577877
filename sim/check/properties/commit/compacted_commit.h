/* compacted_commit.h - a node that reports may append, commit and compact between two views. Its
 * snapshot then covers entries that the chain lacks, and that no view may ever have shown. */
#ifndef COMPACTED_COMMIT_H
#define COMPACTED_COMMIT_H

#include "check/rules/shadow.h"

/* Extends the chain up to the node's new snapshot, if a leader may have committed that far. An entry
 * that no view has shown gets a record without contents. The run ends undecided if the entries are in
 * doubt. REQUIRES: the snapshot is beyond the chain. */
void compacted_commit_follow(struct checks *k, struct observation *o);

#endif
