/* setting.c - the table of settings, and how each type is read and printed. */
#include "setting.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "argument.h"

const struct setting setting_table[] = {
    {"election-timeout", SETTING_TIMES, "election-min", "election-max", "drawn for each election"},
    {"heartbeat", SETTING_TIME, "heartbeat", NULL, "between two heartbeats of a leader"},
    {"latency", SETTING_TIMES, "latency-min", "latency-max", "of a packet"},
    {"sync-time", SETTING_TIMES, "sync-min", "sync-max", "until a write is durable"},
    {"disk", SETTING_DISK, "disk", NULL,
     "manual: only `sync` makes writes durable; sectors: parts may be damaged"},
    {"links", SETTING_WORD, "links", NULL,
     "datagrams or tcp: then packets keep their order, and none comes twice"},
    {"pre-vote", SETTING_SWITCH, "pre-vote", NULL, "a node asks for pre-votes first"},
    {"check-quorum", SETTING_SWITCH, "check-quorum", NULL,
     "a leader that hears no quorum steps down"},
    {"lease", SETTING_TIME, "lease", NULL, "reads without a round for so long; 0us: never"},
    {"batch-max", SETTING_NUMBER, "batch-max", NULL, "entries in a message"},
    {"window", SETTING_NUMBER, "window", NULL, "entries in flight to a peer"},
    {"compact-after", SETTING_NUMBER, "compact-after", NULL,
     "applied entries before a snapshot, in mode timed; at most half the log"},
    {"snapshot", SETTING_NUMBER, "snapshot", NULL, "bytes of a state machine"},
    {"chunk", SETTING_NUMBER, "chunk", NULL, "bytes of a snapshot in a message"},
    {"retry", SETTING_TIME, "retry", NULL, "until a client of the workload asks again"},
    {"delay-max", SETTING_TIME, "delay-max", NULL, "of packets that the fault `delay` holds up"},
    {"down-max", SETTING_TIME, "down-max", NULL, "until a node restarts after a random crash"},
    {"pause-max", SETTING_TIME, "pause-max", NULL, "of a random pause"},
    {"hang-max", SETTING_TIME, "hang-max", NULL, "of a disk that hangs by chance"},
    {"reserve", SETTING_NUMBER, "reserve", NULL, "spare nodes, the last ones, that do not run yet"},
    {"fault", SETTING_TIME, "fault", NULL, "between two occasions for a random fault"},
    {"drift", SETTING_NUMBER, "drift", NULL, "per mille by which clocks are slow by chance"},
    {"liveness-load", SETTING_WORD, "liveness-load", NULL,
     "on: in `calm` the workload continues until every member advances"},
    {"dice", SETTING_NUMBER, "dice", NULL, "for nodes that draw random numbers themselves"},
    {0},
};

enum { MS = 1000 };

struct settings setting_defaults(void) {
    return (struct settings){.config = {
                                 .nodes = 3,
                                 .batch_max = 8,
                                 .compact_after = 512,
                                 .latency_us_min = 1 * MS,
                                 .latency_us_max = 10 * MS,
                                 .delay_us_max = 300 * MS,
                                 .sync_us_min = 100,
                                 .sync_us_max = 2 * MS,
                                 .election_us_min = 150 * MS,
                                 .election_us_max = 300 * MS,
                                 .heartbeat_us = 50 * MS,
                                 .fault_us = 50 * MS,
                                 .down_us_max = 300 * MS,
                                 .pause_us_max = 400 * MS,
                                 .window = 32,
                                 .chunk = 1000,
                                 .snapshot = 1000,
                                 .retry_us = 300 * MS,
                             }};
}

const struct setting *setting_find(const char *name) {
    for (const struct setting *s = setting_table; s->name != NULL; s++)
        if (strcmp(s->name, name) == 0) return s;
    return NULL;
}

/* ---- reading ---- */

static const char *expected_of(const struct setting *s) {
    switch (s->type) {
    case SETTING_NUMBER: return "a number";
    case SETTING_TIME: return "a time such as 50ms";
    case SETTING_TIMES: return "two times such as 150ms..300ms";
    case SETTING_SWITCH: return "on or off";
    case SETTING_DISK: return "auto, manual or sectors";
    case SETTING_WORD: return "a word that `raftsim list settings` names";
    }
    assert(false);
    return "";
}

static void print_number(const struct setting *s, uint64_t number, struct text *out) {
    if (s->type == SETTING_NUMBER) text_add(out, "%llu", (unsigned long long)number);
    else argument_print_time(number, out);
}

static bool set_field(const struct setting *s, const char *name, uint64_t value,
                      struct cluster_config *config, char *problem, size_t size) {
    const struct config_field *field = config_find(name);
    if (value >= field->min && value <= field->max) {
        config_set(config, field, (uint32_t)value);
        return true;
    }
    struct text t = text_begin(problem, size);
    text_add(&t, "%s must lie in ", s->name);
    print_number(s, field->min, &t);
    text_add(&t, "..");
    print_number(s, field->max, &t);
    return false;
}

/* Election timeouts of one length only are a range of a microsecond. */
static bool apply_times(const struct setting *s, uint64_t shortest, uint64_t longest,
                        struct cluster_config *config, char *problem, size_t size) {
    if (longest == shortest && strcmp(s->field, "election-min") == 0) longest++;
    if (longest < shortest) {
        snprintf(problem, size, "the second time is below the first one");
        return false;
    }
    return set_field(s, s->field, shortest, config, problem, size) &&
           set_field(s, s->field_max, longest, config, problem, size);
}

static bool apply_switch(const struct setting *s, node_id node, bool is_on,
                         struct cluster_config *config) {
    const struct config_field *field = config_find(s->field);
    uint32_t bits = node == 0 ? CONFIG_OPTION_ALL : 1u << node % 8;
    uint32_t before = config_get(config, field);
    config_set(config, field, is_on ? before | bits : before & ~bits);
    return true;
}

/* Reads the numbers of a value; false: it has another form. */
static bool read_numbers(const struct setting *s, const char *value, uint64_t *first,
                         uint64_t *second) {
    struct reader r;
    reader_begin(&r, NULL, value);
    if (s->type == SETTING_NUMBER) return reader_number(&r, UINT32_MAX, "", first) && *r.at == 0;
    if (!argument_read_time(&r, first)) return false;
    if (s->type == SETTING_TIME) return *r.at == 0;
    if (strncmp(r.at, "..", 2) != 0) return false;
    r.at += 2;
    return argument_read_time(&r, second) && *r.at == 0;
}

bool setting_apply(const struct setting *s, node_id node, const char *value, struct settings *out,
                   char *problem, size_t size) {
    uint64_t first = 0, second = 0;
    uint32_t word = 0;
    bool is_on = strcmp(value, "on") == 0, is_manual = strcmp(value, "manual") == 0;
    switch (s->type) {
    case SETTING_SWITCH:
        if (is_on || strcmp(value, "off") == 0) return apply_switch(s, node, is_on, &out->config);
        break;
    case SETTING_DISK:
        if (config_find_word(config_find(s->field), value, &word))
            return set_field(s, s->field, word, &out->config, problem, size);
        if (!is_manual && strcmp(value, "auto") != 0) break;
        out->is_disk_manual = is_manual;
        return true;
    case SETTING_WORD:
        if (!config_find_word(config_find(s->field), value, &word)) break;
        return set_field(s, s->field, word, &out->config, problem, size);
    case SETTING_NUMBER:
    case SETTING_TIME:
        if (!read_numbers(s, value, &first, &second)) break;
        return set_field(s, s->field, first, &out->config, problem, size);
    case SETTING_TIMES:
        if (!read_numbers(s, value, &first, &second)) break;
        return apply_times(s, first, second, &out->config, problem, size);
    }
    snprintf(problem, size, "'%.40s' is no value of %s; expected %s", value, s->name,
             expected_of(s));
    return false;
}

/* ---- printing ---- */

void setting_print(const struct setting *s, const struct settings *of, char *value, size_t size) {
    struct text t = text_begin(value, size);
    uint32_t number = s->field != NULL ? config_get(&of->config, config_find(s->field)) : 0;
    switch (s->type) {
    case SETTING_NUMBER: text_add(&t, "%u", number); return;
    case SETTING_WORD: text_add(&t, "%s", config_show(config_find(s->field), number)); return;
    case SETTING_SWITCH: text_add(&t, number != 0 ? "on" : "off"); return;
    case SETTING_DISK:
        if (number != DISK_RECORDS) text_add(&t, "%s", config_show(config_find(s->field), number));
        else text_add(&t, of->is_disk_manual ? "manual" : "auto");
        return;
    case SETTING_TIME: argument_print_time(number, &t); return;
    case SETTING_TIMES:
        argument_print_time(number, &t);
        text_add(&t, "..");
        argument_print_time(config_get(&of->config, config_find(s->field_max)), &t);
        return;
    }
    assert(false);
}
