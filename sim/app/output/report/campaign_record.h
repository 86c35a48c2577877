/* campaign_record.h - OUT/campaign.summary, one JSON object with all that the page of the latest campaign
 * shows. Its paths are relative to OUT, so that the directory can be moved. The name does not end in
 * ".json", because users pass all such files to `merge`. */
#ifndef CAMPAIGN_RECORD_H
#define CAMPAIGN_RECORD_H

#include "base/common/store.h"
#include "search/campaign/verdict.h"
#include "search/judge/summary.h"

struct json_object;

/* `summary` is nullptr for a merge in which no shard has finished. The directory must exist. */
[[nodiscard]] bool campaign_record_save(const char *directory, const struct summary *summary,
                                        const struct finding_table *groups,
                                        const struct verdict *verdict, struct store_error *error);

bool campaign_record_exists(const char *directory);
/* Returns a tree for json_object_put(), or nullptr if the record is unreadable or malformed. */
struct json_object *campaign_record_load(const char *directory, struct store_error *error);

#endif
