/* server_placeholders.h - replaces {id}, {id-1}, {count}, {OPTION}, {each:TEXT} and {others:TEXT}. */
#ifndef SERVER_PLACEHOLDERS_H
#define SERVER_PLACEHOLDERS_H

#include "base/common/text.h"
#include "raftsim/host.h"

/* Other braces stay as they are. Returns the first of them that encloses only a name, which is probably a
 * mistake, or nullptr. */
const char *placeholders_expand(const char *pattern, const struct host_option *options,
                                const struct host_config *, struct text *out);

#endif
