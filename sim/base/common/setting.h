/* setting.h - the values of settings as text. --set, the scenario statement `set` and saved runs
 * share this parser. What the printer writes reads back as exactly the same value.
 *
 *     time    20ms, 1.5s, 300us        size   200KB, 4KiB, 1MB, 64B
 *     range   150ms..300ms             rate   2.5%
 *     nodes   on, off, n1,n3           word   tcp
 *
 * A plain number is always the stored value: microseconds, bytes, per mille, the index of a word,
 * or a mask of nodes in which bit i stands for the ids that are i modulo 8. */
#ifndef SETTING_H
#define SETTING_H

#include "config.h"
#include "text.h"

struct settings {
    struct cluster_config config;
    struct cluster_config assigned; /* It has 1 in each field that setting_apply() has set. */
    bool is_disk_manual;            /* In manual mode, writes become durable only by `sync`. */
};

/* Returns what a scenario starts from: three nodes, no options, no random faults, no clients. */
struct settings setting_defaults(void);

/* Parses and stores the value. A `node` other than 0 turns a CONFIG_NODES setting on or off for
 * that node alone. On failure nothing changes, and `problem` names the setting and its valid
 * values. */
[[nodiscard]] bool setting_apply(const struct config_field *field, uint32_t node, const char *value,
                                 struct settings *out, struct text *problem);

/* Parses a time that must have a unit, and returns the rest of the text; nullptr if there is none. */
const char *setting_parse_time(const char *text, uint64_t max_us, uint64_t *time_us);

/* Appends the value that the setting has in the configuration. */
void setting_print(const struct config_field *field, const struct cluster_config *config,
                   struct text *out);
/* Returns one value of a field as text, which is valid until the next call. */
const char *setting_show(const struct config_field *field, uint32_t value);
/* Appends a time in the largest unit that divides it. */
void setting_print_time(uint64_t time_us, struct text *out);
/* Appends the valid values in short, such as "100us..60s" or "datagrams|tcp". */
void setting_print_valid(const struct config_field *field, struct text *out);

/* Returns true, and appends a warning, if the value is a mask that selects some nodes but none of
 * n1 to n`node_count`. That is usually a 1 that was meant as "on". */
bool setting_misses_nodes(const struct config_field *field, uint32_t value, uint32_t node_count,
                          struct text *warning);

/* Whole lines on the syntax of values and the rules between settings, for `raftsim list values`. */
extern const char setting_help[];

#endif
