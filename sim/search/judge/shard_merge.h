/* shard_merge.h - raftsim merge: reports the findings of all shards by signature, and concludes with their totals. */
#ifndef SHARD_MERGE_H
#define SHARD_MERGE_H

#include <limits.h>

#include "base/common/store.h"
#include "search/campaign/merge.h"
#include "search/triage/common_options.h"
#include "search/triage/finding_known.h"
#include "search/triage/outcome_text.h"

/* The findings with one signature. All pointers are borrowed. */
struct merged_group {
    const struct merge *merge;
    const struct listed_finding *findings;
    size_t count;
    const struct merged_finding *example;
    const char *scenario; /* The file that has got the example's scenario, or nullptr. */
};

/* Only the shard had the shrunk scenario, from which it has proposed conditions. */
void merged_finding_relate(const struct merge *m, const struct merged_finding *f,
                           struct finding_known *out);

/* Writes "OUT/merged-NAME", and creates that directory. The name may be empty. */
[[nodiscard]] bool shard_merge_stem(const char *out_dir, const char *name, char path[PATH_MAX],
                                    struct store_error *error);

/* `read_options` is as in struct merge_input. */
enum exit_code shard_merge_run(const struct common_options *o, char **files, size_t file_count,
                               bool (*read_options)(char *words, struct campaign *c));

#endif
