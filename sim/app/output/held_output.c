/* held_output.c - compares each safety property with the checks that were in force. */
#include "held_output.h"

#include <string.h>

#include "search/campaign/known.h"

/* The first five are those of figure 3 of the Raft paper. */
static const struct {
    enum check_id check;
    const char *name;
} properties[] = {{CHECK_ELECTION_SAFETY, "election safety"},
                  {CHECK_LEADER_APPEND_ONLY, "leader append-only"},
                  {CHECK_LOG_MATCHING, "log matching"},
                  {CHECK_LEADER_COMPLETENESS, "leader completeness"},
                  {CHECK_STATE_MACHINE_SAFETY, "state machine safety"},
                  {CHECK_KEY_VALUE, "linearizability of each key"}};

/* A property of decoded messages is checked if its rule is on. */
static const struct {
    enum message_id rule;
    const char *name;
} message_properties[] = {{MESSAGE_WIRE_TWO_LEADERS, "one leader per term"},
                          {MESSAGE_WIRE_TWO_VOTES, "one vote per term"},
                          {MESSAGE_WIRE_OLD_TERM, "growing terms"},
                          {MESSAGE_WIRE_ENTRIES_DIFFER, "log matching"},
                          {MESSAGE_WIRE_INCOMPLETE_LEADER, "leader completeness"},
                          {MESSAGE_WIRE_EARLY_COMMIT, "commits by a quorum"},
                          {MESSAGE_WIRE_UNSYNCED_VOTE, "syncs before replies"}};

/* A store applies no commands, so only its log can show that its state machines agree. */
static bool is_observed(const struct held_runs *runs, enum check_id check) {
    const enum level level =
        runs->has_lost_track ? LEVEL_CALLS : campaign_rules_off(runs->campaign).level;
    if (check == CHECK_KEY_VALUE) return runs->is_store;
    if (check == CHECK_STATE_MACHINE_SAFETY && runs->is_store) return level >= LEVEL_LOG;
    return level >= check_level(check);
}

static bool is_ignored(const struct ignored *list, enum check_id check) {
    for (uint32_t i = 0; i < list->count; i++)
        if (message_table[list->items[i].message].check == check) return true;
    return false;
}

/* The name of an entry begins with its pattern, whose first part stands for the check. */
static bool has_known_finding(const struct known_list *list, enum check_id check) {
    for (size_t i = 0; list != NULL && i < list->count; i++) {
        const struct known_entry *e = &list->entries[i];
        const size_t length = strcspn(e->name, "*/");
        if (e->count > 0 && strncmp(e->name, check_table[check].name, length) == 0) return true;
    }
    return false;
}

static bool has_held(const struct held_runs *runs, enum check_id check) {
    const struct campaign *c = runs->campaign;
    return (c->enabled & check_bit(check)) && !is_ignored(&c->ignored, check) &&
           !has_known_finding(runs->known, check);
}

static void print_held_in_messages(FILE *out, const struct held_runs *runs) {
    const struct rules_off off = campaign_rules_off(runs->campaign);
    const char *before = "held in the decoded messages: ";
    if (!off.has_messages || runs->campaign->request.nodes_max == 1) return;
    for (size_t i = 0; i < sizeof message_properties / sizeof message_properties[0]; i++) {
        const enum message_id rule = message_properties[i].rule;
        if (off.is_off[rule] || !has_held(runs, message_table[rule].check)) continue;
        fprintf(out, "%s%s", before, message_properties[i].name);
        before = ", ";
    }
    if (before[0] == ',') fputc('\n', out);
}

void held_print(FILE *out, const struct held_runs *runs) {
    const char *before = runs->has_other_runs ? "held in the runs that passed: " : "held: ";
    for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++) {
        const enum check_id check = properties[i].check;
        if (!has_held(runs, check) || !is_observed(runs, check)) continue;
        fprintf(out, "%s%s", before, properties[i].name);
        before = ", ";
    }
    if (before[0] == ',') fputc('\n', out);
    print_held_in_messages(out, runs);
}
