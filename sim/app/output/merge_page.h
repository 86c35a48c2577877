/* merge_page.h - one HTML page with all findings of a sharded campaign. */
#ifndef MERGE_PAGE_H
#define MERGE_PAGE_H

#include "base/common/store.h"
#include "search/campaign/merge.h"

/* Writes the page to the file, with links to the reports of the shards. */
bool merge_page_save(const struct merge *m, const char *path, struct store_error *error);

#endif
