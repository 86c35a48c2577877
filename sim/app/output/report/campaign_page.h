/* campaign_page.h - one HTML page with the verdict, the signatures and the recovery times of a campaign. */
#ifndef CAMPAIGN_PAGE_H
#define CAMPAIGN_PAGE_H

#include "base/common/store.h"

struct json_object;

struct campaign_page {
    const char *directory;      /* It has the record of the campaign. */
    struct json_object *record; /* From campaign_record_load(). */
    const char *site, *name; /* The directory of the page, which is created, and its file name. */
    const char *gallery;     /* The name of the site's index of scenarios, or nullptr. */
};

[[nodiscard]] bool campaign_page_save(const struct campaign_page *page, struct store_error *error);

#endif
