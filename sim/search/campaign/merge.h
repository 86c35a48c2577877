/* merge.h - combines the shards of a campaign, from the files that they printed with --format json.
 *
 *     records --> findings, sorted by signature and seed; a seed counts once
 *             --> summaries, by shard; of a shard that ran twice, the one with more runs
 *                           --> one campaign and its result, as a single machine would have them */
#ifndef MERGE_H
#define MERGE_H

#include "merge_read.h"

/* Reads and adds up the files. The verdict lists all that is missing or wrong. Returns false if the
 * files are not from one campaign, or have impossible counts. If no file has a summary, only the
 * findings are valid. */
[[nodiscard]] bool merge_read(struct merge *m, const struct merge_input *input);
void merge_free(struct merge *m);

/* True if the shards ran with --base. Their findings then count only after differential_merge(). */
bool merge_has_base(const struct merge *m);

/* Returns the size of the group of findings that starts at that index, and finds its member with
 * the shortest scenario. That is a listed one only if all are. */
size_t merge_group(const struct merge *m, size_t begin, const struct listed_finding **shortest);

/* Sets `is_listed` once the accepted findings are removed. */
void merge_mark_listed(struct merge *m);

#endif
