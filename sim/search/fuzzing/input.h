/* input.h - the inputs of fuzz_cluster. An input holds everything that determines its run:
 *
 *     raftsim-bytes 3 1f0c9a7be2d4-log256 raft     the format, the build and the node (saved_run.h)
 *     3..5 lease=0                                 the request: the values of --nodes and --set
 *     ...                                          a plan (plan.h), in little-endian binary
 *
 * Any bytes are a valid plan: missing ones count as 0, and values are reduced to their range.
 * input_migration.h reads the other formats. */
#ifndef INPUT_H
#define INPUT_H

#include "base/common/text.h"
#include "run/plan/plan.h"
#include "run/seed/saved_run.h"
#include "search/campaign/campaign_parameters.h"

#define INPUT_REQUEST_DEFAULT "3..5"

enum {
    INPUT_REQUEST_SIZE = 4096, /* It has room for every setting and option. */
    INPUT_STEPS_MAX = 10000,
    INPUT_PLAN_SIZE_MAX = 1024
};

/* Writes the request of a campaign. Equal options in any order give equal text. */
void input_request_format(const struct campaign *campaign, char out[INPUT_REQUEST_SIZE]);
/* Creates the default campaign of a node with that request. Returns false if it is malformed. */
[[nodiscard]] bool input_request_parse(const char *request, const struct node_impl *impl,
                                       struct campaign *out);

void input_plan_read(const uint8_t *bytes, size_t size, struct plan *out);
/* Returns the number of bytes. */
size_t input_plan_write(const struct plan *plan, uint8_t out[INPUT_PLAN_SIZE_MAX]);

/* An input after its first line. */
struct input {
    uint32_t version;
    char request[INPUT_REQUEST_SIZE]; /* The default in formats 1 and 2. */
    const uint8_t *bytes;             /* Borrowed. */
    size_t size;
};

/* Splits what follows the first line. Returns false if the line of the request is missing. */
[[nodiscard]] bool input_split(uint32_t version, const uint8_t *bytes, size_t size,
                               struct input *out);
/* Sets up the run of an input; `record` may be nullptr. Returns nullptr, or why there is no such run. */
const char *input_draw(const struct input *input, const struct node_impl *impl,
                       struct choice_list *record, struct cluster_config *config,
                       struct choices *choices);

#endif
