/* observables.c - the only place in the checks that knows the levels and the kinds of nodes. */
#include "observables.h"

#include "base/common/wire/wire_log.h"
#include "node/catalog/node_facts.h"

static observable_set of_level(enum level level) {
    observable_set set = 0;
    if (level >= LEVEL_ROLE) set |= SEES_ROLE | SEES_LEADERS | SEES_REPETITIONS;
    if (level >= LEVEL_LOG) set |= SEES_LOG;
    if (level >= LEVEL_REPLICATION) set |= SEES_REPLICATION;
    if (level < LEVEL_NODE_H) return set | SEES_CALLS | SEES_STATUS | SEES_PROBES;
    return set | SEES_DISK | SEES_EVERY_STEP | SEES_APPLIED_ENTRIES | SEES_PLAIN_VOTES |
           SEES_EVERY_PREVOTE | SEES_PLAIN_REPLIES | SEES_SERIAL_CHANGES | SEES_FIRST_MEMBERS;
}

static observable_set of_replies(capability_set capabilities) {
    observable_set set = 0;
    if (capabilities & HOST_ENDS_COMMANDS) set |= SEES_COMMANDS_END;
    if (capabilities & HOST_ENDS_READS) set |= SEES_READS_END;
    if (capabilities & HOST_ENDS_TRANSFERS) set |= SEES_TRANSFERS_END;
    if (capabilities & HOST_ENDS_CHANGES) set |= SEES_CHANGES_END;
    return set;
}

static observable_set of_capabilities(const struct node_impl *impl) {
    observable_set set = 0;
    if (node_facts(impl)->has_prompt_steps) set |= SEES_PROMPT_STEPS;
    if (node_has(impl, HOST_CHECK_QUORUM)) set |= SEES_CHECK_QUORUM;
    if (node_has(impl, HOST_PRE_VOTE)) set |= SEES_PREVOTE_OPTION;
    if (node_has(impl, HOST_SESSIONS)) set |= SEES_REPETITIONS;
    if (node_has(impl, HOST_TIMER_RESETS)) set |= SEES_TIMER | SEES_CONTACT;
    if (node_has(impl, HOST_PROMPT_REPLICATION)) set |= SEES_PROMPT_REPLICATION;
    if (node_has(impl, HOST_READ_INDEXES)) set |= SEES_READ_INDEXES;
    if (node_has_kv(impl, KV_WATCH)) set |= SEES_WATCHES;
    if (node_reconnects(impl)) set |= SEES_RECONNECTS;
    if (node_names_leader(impl)) set |= SEES_LEADERS;
    set |= of_replies(node_facts(impl)->capabilities);
    if (node_level(impl) == LEVEL_NODE_H) return set | SEES_PREVOTE_GROUNDS | SEES_EFFECTS;
    return set | SEES_CONTACT;
}

/* Ordered links duplicate no forwarded proposal. */
static bool executes_once(const struct node_impl *impl) {
    return !node_varies(impl, HOST_FORWARDS) || node_requires(impl, HOST_ORDERED_LINKS) ||
           node_has(impl, HOST_AT_MOST_ONCE);
}

/* A variation widens what is legal, and so takes a fact away. */
static observable_set of_variations(const struct node_impl *impl) {
    uint32_t variations = node_facts(impl)->variations;
    observable_set set = 0;
    if (!node_varies(impl, HOST_RELAYS)) set |= SEES_DIRECT_REPLIES;
    if (!node_has(impl, HAS_DURABLE_MACHINE)) set |= SEES_VOLATILE_MACHINE;
    if (!node_facts(impl)->stores_members) set |= SEES_PROMPT_MEMBERS;
    if (!node_facts(impl)->repeats_writes) set |= SEES_SINGLE_WRITES;
    if (!(variations & HOST_FORWARDS)) set |= SEES_LOCAL_PROPOSALS;
    if (executes_once(impl)) set |= SEES_SINGLE_EXECUTION | SEES_REPETITIONS;
    if (!(variations & HOST_TASKS)) set |= SEES_WHOLE_EVENTS;
    if (!(variations & (HOST_FORWARDS | HOST_TASKS))) set |= SEES_CLIENT_ORDER;
    if (!(variations & HOST_UNKNOWN_COMMIT)) set |= SEES_COMMIT;
    return set;
}

static observable_set of_decoder(const struct node_impl *impl) {
    const struct wire_decoder *decoder = node_facts(impl)->decoder;
    if (decoder == nullptr) return 0;
    return SEES_MESSAGES | (decoder->has_all_voters ? SEES_VOTERS : 0) |
           (node_requires(impl, HOST_NO_POWER_LOSS | HOST_NO_CRASHES) ? 0 : SEES_SYNCS);
}

observable_set observables_of(const struct node_impl *impl, enum level level) {
    bool has_next = level >= LEVEL_REPLICATION && node_has(impl, HOST_NEXT_INDEXES);
    return of_level(level) | of_capabilities(impl) | of_variations(impl) | of_decoder(impl) |
           (has_next ? SEES_NEXT : 0);
}

observable_set observables_without_status(const struct node_impl *impl) {
    return observables_of(impl, LEVEL_CALLS);
}

/* ---- how a node of host.h comes to offer a fact ---- */

struct source {
    observable_set facts;
    const char *name;
};

static const struct source levels[] = {[LEVEL_ROLE] = {SEES_ROLE | SEES_LEADERS, "level 1"},
                                       [LEVEL_LOG] = {SEES_LOG, "level 2"},
                                       [LEVEL_REPLICATION] = {SEES_REPLICATION, "level 3"},
                                       [LEVEL_NODE_H] = {SEES_DISK | SEES_EVERY_STEP |
                                                             SEES_APPLIED_ENTRIES | SEES_EFFECTS |
                                                             SEES_PROMPT_STEPS,
                                                         "state that no level reveals"}};

/* The first row that a message needs names all the declarations for it. */
static const struct source declarations[] = {
    {SEES_VOTERS, "the key messages in a description, without the key voters"},
    {SEES_SYNCS, "the key messages in a description, without no-power-loss or no-crashes"},
    {SEES_MESSAGES, "the key messages in a description"},
    {SEES_NEXT, "HOST_NEXT_INDEXES"},
    {SEES_READ_INDEXES, "HOST_READ_INDEXES"},
    {SEES_COMMANDS_END, "HOST_ENDS_COMMANDS"},
    {SEES_READS_END, "HOST_ENDS_READS"},
    {SEES_TRANSFERS_END, "HOST_ENDS_TRANSFERS"},
    {SEES_CHANGES_END, "HOST_ENDS_CHANGES"},
    {SEES_RECONNECTS, "HOST_DISCONNECTS or no HOST_TASKS"},
    {SEES_TIMER, "HOST_TIMER_RESETS"},
    {SEES_PROMPT_REPLICATION, "HOST_PROMPT_REPLICATION"},
    {SEES_CHECK_QUORUM, "HOST_CHECK_QUORUM, and no HOST_RELAYS"},
    {SEES_DIRECT_REPLIES, "no HOST_RELAYS"},
    {SEES_CLIENT_ORDER, "no HOST_FORWARDS or HOST_TASKS"},
    {SEES_REPETITIONS, "level 1, HOST_SESSIONS, HOST_AT_MOST_ONCE or no HOST_FORWARDS"},
    {SEES_WHOLE_EVENTS, "no HOST_TASKS"}};

enum level message_level(enum message_id message) {
    enum level level = LEVEL_NODE_H;
    while (level > LEVEL_CALLS && !(message_table[message].needs & levels[level].facts)) level--;
    return level;
}

const char *message_declarations(enum message_id message) {
    for (size_t i = 0; i < sizeof declarations / sizeof declarations[0]; i++)
        if (declarations[i].facts & message_table[message].needs) return declarations[i].name;
    return nullptr;
}

static enum message_id lowest_message(enum check_id check) {
    enum message_id lowest = MESSAGE_COUNT;
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        if (message_table[m].check != check || message_is_of_wire(m)) continue;
        if (lowest == MESSAGE_COUNT || message_level(m) < message_level(lowest)) lowest = m;
    }
    return lowest;
}

enum level check_level(enum check_id check) { return message_level(lowest_message(check)); }

bool check_judges_messages(enum check_id check, const struct node_impl *impl) {
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++)
        if (message_table[m].check == check && message_is_of_wire(m) &&
            (message_table[m].needs & ~of_decoder(impl)) == 0)
            return true;
    return false;
}

/* ---- rules that are off ---- */

struct rules_off rules_off_for(const struct node_impl *impl, enum level level) {
    struct rules_off off = {.level = level, .has_messages = node_facts(impl)->decoder != nullptr};
    observable_set missing = ~observables_of(impl, level);
    for (int m = 0; m < MESSAGE_COUNT; m++) off.is_off[m] = (message_table[m].needs & missing) != 0;
    return off;
}

check_set rules_off_checks(const struct rules_off *off) {
    check_set set = CHECK_ALL;
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++)
        if (!off->is_off[m] && rules_off_applies(off, m)) set &= ~check_bit(message_table[m].check);
    return set;
}

const char *rules_off_message_needs(const struct rules_off *off, enum message_id message) {
    if (message_level(message) > off->level) return levels[message_level(message)].name;
    if (message_declarations(message) != nullptr) return message_declarations(message);
    return "another version of raftsim"; /* The list was read from the result of a shard. */
}

const char *rules_off_check_needs(const struct rules_off *off, enum check_id check) {
    return rules_off_message_needs(off, lowest_message(check));
}
