/* scope.h - the coverage points and the kinds of run that a campaign cannot have, because of its node or its options. */
#ifndef SCOPE_H
#define SCOPE_H

#include "base/common/coverage_point.h"
#include "base/common/json_writer.h"
#include "omissions.h"
#include "run/plan/profile.h"

struct json_object;

/* All zeros: nothing is known to be off. */
struct campaign_scope {
    bool is_point_off[COVERAGE_POINT_COUNT];
    struct kind_off {
        char needs[64];     /* It completes "the kind needs ..."; empty: the kind is on. */
        bool is_of_options; /* The node could have the kind. */
    } kinds[PROFILE_COUNT];
    struct omissions omissions;
};

bool scope_has_point(const struct profile_request *request, enum coverage_point point);
void scope_fill(struct campaign_scope *scope, const struct profile_request *request);

/* These write and read the fields of a summary. */
void scope_put(struct json_writer *w, const struct campaign_scope *scope);
void scope_read(struct campaign_scope *scope, struct json_object *summary);

#endif
