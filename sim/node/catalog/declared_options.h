/* declared_options.h - the options that a node of host.h declares: their validation, the value that
 * each has in a run, and how a seed draws them. */
#ifndef DECLARED_OPTIONS_H
#define DECLARED_OPTIONS_H

#include "base/common/option_values.h"
#include "raftsim/host.h"
#include "raftsim/node.h"

/* It has room for a sentence and for all that declared_options_print() writes. */
constexpr int DECLARED_OPTIONS_TEXT_SIZE = 5000;

/* Returns nullptr if the declarations are valid, or else the reason, valid until the next call. */
const char *declared_options_problem(const struct host_impl *host);

/* Returns nullptr if the node has no such option. */
const struct host_option *declared_option_find(const struct node_impl *impl, const char *name);
/* Returns the option that makes a node of level 0 change its members by itself unless it is 0, or nullptr. */
const struct host_option *declared_replacement(const struct node_impl *impl);
/* Returns the position of the value among those of the option, or their count. */
uint32_t declared_option_position(const struct host_option *option, uint64_t value);
/* Returns the listed value, or else the default. In a mixed cluster, an implementation also gets its
 * default instead of a value that only another one declares. */
uint32_t declared_option_value(const struct host_option *option, const struct option_values *list);

/* Appends its values, as in "64|1". */
void declared_option_print_values(const struct host_option *option, struct text *out);
/* Appends all options with their values, as in "batch=64|1, lease-reads=0|1". */
void declared_options_print(const struct node_impl *impl, struct text *out);
/* Returns false, and appends the reason and the node's options, unless it declares that value. */
[[nodiscard]] bool declared_options_accept(const struct node_impl *impl, const char *name,
                                           uint64_t value, struct text *problem);

/* Option i is drawn again by knob i % DECLARED_OPTIONS_KNOBS, unless that is 0. */
constexpr int DECLARED_OPTIONS_KNOBS = 8;
/* Draws the options of a seed that are not `fixed`, and lists all that differ from their default. */
void declared_options_draw(const struct node_impl *impl, uint64_t seed,
                           const uint8_t knobs[DECLARED_OPTIONS_KNOBS],
                           const struct option_values *fixed, struct option_values *out);

#endif
