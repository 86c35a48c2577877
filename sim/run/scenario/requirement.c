/* requirement.c - compares each statement with the declarations and the level of a node. */
#include "requirement.h"

#include <string.h>

#include "base/common/node_set.h"
#include "check/rules/observables.h"
#include "check_list.h"
#include "key_value/scenario/kv_statement.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_mixed.h"
#include "node/catalog/node_pair.h"
#include "node/machine/shared_object.h"
#include "run/scenario/kept/kept_test.h"

/* ---- capabilities ---- */

static const char *name_capability(capability_set flag) {
    switch (flag) {
    case 0: return nullptr;
    case HOST_SESSIONS: return "client sessions";
    case HOST_READS: return "reads";
    case HOST_REPEATED_READS: return "retried reads";
    case HAS_DURABLE_MACHINE: return "a durable state machine";
    case HAS_TORN_WRITES: return "torn writes";
    case HOST_TRANSFERS: return "leadership transfers";
    case HOST_MEMBERSHIP: return "membership changes";
    case HOST_PRE_VOTE: return "pre-vote";
    case HOST_CHECK_QUORUM: return "check-quorum";
    case HAS_SECTOR_FORMAT: return "a sector format";
    case HOST_RECOVERY: return "recovery from corruption";
    case HAS_TWO_BUILDS: return "a second build, as in 'node A->B'";
    default: assert(false); return nullptr;
    }
}

static const char *lacking(const struct node_impl *impl, capability_set flag) {
    return node_has(impl, flag) ? nullptr : name_capability(flag);
}

static bool fails_save(const struct statement *s) {
    return s->form == FORM_FAIL_WRITE || s->form == FORM_FAIL_SYNC;
}

/* These statements can run on any node, but they test nothing unless it declares the capability. */
static const char *missing_effect(const struct statement *s, const struct node_impl *impl) {
    /* Unless a node is told of a failed write, its process just exits. */
    bool is_told =
        node_facts(impl)->hears_failures || (fails_save(s) && node_has(impl, HOST_FILE_ERRORS));
    if ((fails_save(s) || s->form == FORM_SYNC_FULL || s->form == FORM_SYNC_FAIL) && !is_told)
        return "handling of failed writes";
    if (s->form != FORM_CHECK) return nullptr;
    bool needs_resets = s->word == CHECK_CONTACT + 1 || s->word == CHECK_LEASE_PROMISE + 1;
    if (needs_resets && !node_has(impl, HOST_TIMER_RESETS)) return "timer resets";
    bool needs_next = s->word == CHECK_NEXT_ABOVE_MATCH + 1;
    return needs_next && !node_has(impl, HOST_NEXT_INDEXES) ? "next indexes" : nullptr;
}

/* ---- what a node cannot perform ---- */

static bool fails_file_call(const struct statement *s) {
    const struct grammar_row *row = &grammar_table[s->form];
    return row->kind == KIND_ACTION && row->action != ACTION_TYPE_COUNT &&
           action_table[row->action].fails != FILES_NO_CALL;
}

static const char *missing_of_disk(const struct statement *s, const struct node_impl *impl) {
    if (node_facts(impl)->has_own_files) {
        if (s->form == FORM_START) return "a prepared disk (`start`)";
        return s->form == FORM_CORRUPT ? "a known place of an entry in the files" : nullptr;
    }
    if ((fails_file_call(s) && !fails_save(s)) || s->form == FORM_TEAR_KILL)
        return "the files of host.h";
    bool is_of_files = s->form == FORM_TEAR_FILE || s->form == FORM_TEAR_END ||
                       s->form == FORM_CORRUPT_SECTOR || s->form == FORM_CORRUPT_PLACE;
    return is_of_files && !node_has(impl, HAS_SECTOR_FORMAT) ? "files" : nullptr;
}

static bool names_packet_type(const struct statement *s) {
    const enum action_type type = grammar_table[s->form].action;
    const bool is_of_packets = grammar_table[s->form].kind == KIND_ACTION &&
                               type != ACTION_TYPE_COUNT &&
                               action_table[type].operand == OPERAND_PACKET;
    return s->word != 0 && (is_of_packets || s->form == FORM_WAITING);
}

/* The links of an executable are those of TCP, unless the scenario sets others. */
static bool may_duplicate(const struct scenario *s, const struct node_impl *impl) {
    if (node_requires(impl, HOST_ORDERED_LINKS)) return false;
    return node_facts(impl)->is_segment == nullptr ||
           setup_read(s, setup_seed(s)).settings.assigned.links;
}

static const char *unless(bool has_it, const char *need) { return has_it ? nullptr : need; }

static const char *missing_of_round(enum round_kind kind, const struct node_impl *impl) {
    if (kind == ROUND_TRANSFER) return lacking(impl, HOST_TRANSFERS);
    return unless(kind != ROUND_RESTART || node_may_crash(impl), "crashes");
}

/* Without this, the statement is impossible in every state, or does nothing, or does something else. */
static const char *missing_means(const struct scenario *scenario, const struct statement *s,
                                 const struct node_impl *impl) {
    const struct node_facts *facts = node_facts(impl);
    if (names_packet_type(s) && node_facts(impl)->has_description && facts->decoder == nullptr)
        return "a decoder that names the types of packets";
    if (statement_has(s, TRAIT_SCHEDULE) && !node_has_tasks(impl)) return "concurrent tasks";
    switch (s->form) {
    case FORM_SET_OPTION: return unless(node_has(impl, HOST_OPTIONS), "declared options");
    case FORM_SPARE: return facts->has_own_files ? lacking(impl, HOST_MEMBERSHIP) : nullptr;
    case FORM_STALL:
        return unless(s->name == 0 || node_facts(impl)->names_stall_places,
                      "delays in a named function");
    case FORM_DUPLICATE:
    case FORM_DUPLICATE_LINK:
    case FORM_DUPLICATE_NEXT:
        return unless(may_duplicate(scenario, impl),
                      guarantees_rule_out(guarantee_bit(GUARANTEE_ORDERED_LINKS)));
    case FORM_DELAY_RESET:
    case FORM_DISCONNECT: return unless(node_has(impl, HOST_DISCONNECTS), "connection resets");
    case FORM_SILENCE: return unless(facts->has_tcp, "simulated TCP");
    case FORM_SHUTDOWN: return unless(node_has(impl, HOST_SHUTDOWNS), "clean shutdowns");
    case FORM_STORE_KILL:
    case FORM_STORE_POWER_LOSS:
        return unless(node_machine(impl)->open != nullptr, "a state machine with files");
    case FORM_SNAPSHOT_BEGIN:
    case FORM_SNAPSHOT: return unless(facts->compacts_on_request, "log compaction on request");
    case FORM_SNAPSHOT_SAME: return unless(node_has_snapshots(impl), "snapshots");
    case FORM_SNAPSHOT_AT:
        return unless((s->index == 0 && s->relation <= RELATION_EQUAL) || node_has_snapshots(impl),
                      "snapshots");
    case FORM_REPLY:
    case FORM_REPLY_READ: return unless(node_has_machine(impl), "a state machine");
    case FORM_NEXT:
        return unless(!facts->has_own_files || node_has(impl, HOST_NEXT_INDEXES), "next indexes");
    case FORM_OUTSIDE_LINKED:
        if (!node_has(impl, HOST_PRE_VOTE)) return name_capability(HOST_PRE_VOTE);
        return lacking(impl, HOST_CHECK_QUORUM);
    case FORM_OUTSIDE_HUNG: return lacking(impl, HOST_CHECK_QUORUM);
    case FORM_FINALLY_ROUND: return missing_of_round((enum round_kind)(s->word - 1), impl);
    case FORM_LIVENESS: return unless(s->source == 0 || node_may_crash(impl), "crashes");
    default: return missing_of_disk(s, impl);
    }
}

/* ---- what a node rules out ---- */

/* The statement would break a promise that raftsim makes to the node. */
static const char *ruled_out(const struct statement *s, const struct node_impl *impl) {
    bool has_one_voter =
        (s->form == FORM_CLUSTER && s->size == 1) ||
        (s->form == FORM_RECONFIGURE && node_set_count(s->set) == 1 && s->set_aliases == 0);
    if (has_one_voter && node_requires(impl, HOST_TWO_VOTERS)) return "a single voter";
    if (statement_has(s, TRAIT_CRASH) && !node_may_crash(impl)) return "crashes";
    if (s->crash_kind == CRASH_KIND_POWER_LOSS && node_requires(impl, HOST_NO_POWER_LOSS))
        return guarantees_rule_out(guarantee_bit(GUARANTEE_NO_POWER_LOSS));
    if (statement_has(s, TRAIT_SYNCS) && node_requires(impl, HOST_NO_POWER_LOSS | HOST_NO_CRASHES))
        return "synced writes";
    if (s->form == FORM_START && node_facts(impl)->logs_first_members)
        return "a log that does not begin with a configuration";
    return nullptr;
}

/* ---- levels ---- */

static const char *const levels[] = {[LEVEL_ROLE] = "level 1",
                                     [LEVEL_LOG] = "level 2",
                                     [LEVEL_REPLICATION] = "level 3",
                                     [LEVEL_NODE_H] = "state that no level reveals"};

/* A server's driver may name the leader at level 0, and so may its messages. */
static enum level level_of_leader(const struct node_impl *impl) {
    return node_names_leader(impl) || node_facts(impl)->decoder != nullptr ? LEVEL_CALLS
                                                                           : LEVEL_ROLE;
}

static enum level level_of_check(enum check_id check, const struct node_impl *impl) {
    if (check_judges_messages(check, impl)) return LEVEL_CALLS;
    return check == CHECK_ELECTION_SAFETY ? level_of_leader(impl) : check_level(check);
}

static enum level level_of_form(const struct statement *s, const struct node_impl *impl) {
    switch (s->form) {
    case FORM_VIOLATION: return level_of_check(s->word - 1, impl);
    case FORM_LEADER_ANY:
    case FORM_LEADER_NONE:
    case FORM_LEADER_OTHER:
    case FORM_LEADER: return level_of_leader(impl);
    case FORM_RECONFIGURE: return s->source == 0 ? level_of_leader(impl) : LEVEL_CALLS;
    default: return grammar_table[s->form].level;
    }
}

/* Below this level, the liveness phase leaves out the stage that the statement asks for. */
static enum level level_of_stage(const struct statement *s) {
    switch (s->form) {
    case FORM_FINALLY_IDLE: return LEVEL_LOG;
    case FORM_LIVENESS:
        if (s->count != 0) return LEVEL_LOG;
        return s->has_option || s->source != 0 || s->node != 0 ? LEVEL_ROLE : LEVEL_CALLS;
    default: return statement_has(s, TRAIT_STAGE) ? LEVEL_ROLE : LEVEL_CALLS;
    }
}

/* At level 0, the leader and its followers are presumed. */
static enum level level_of_aliases(alias_set aliases) {
    return aliases & alias_bit(SCENARIO_CANDIDATE) ? LEVEL_ROLE : LEVEL_CALLS;
}

/* Of the checks that the lines `check` name, one is enough. */
static enum level level_of_scenario(const struct scenario *s, const struct node_impl *impl) {
    enum level most = LEVEL_CALLS, least_check = LEVEL_NODE_H;
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        const enum level of_aliases = level_of_aliases(statement_aliases(s, line));
        if (of_aliases > most) most = of_aliases;
        if (level_of_form(line, impl) > most) most = level_of_form(line, impl);
        if (line->form == FORM_CHECK && level_of_check(line->word - 1, impl) < least_check)
            least_check = level_of_check(line->word - 1, impl);
    }
    return scenario_find(s, FORM_CHECK) != nullptr && least_check > most ? least_check : most;
}

static enum level level_of_run(const struct scenario *s, const struct subject *node) {
    struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    if (node->observe != OBSERVE_ALL) config.observe = node->observe;
    return needs_level(node->impl, &config);
}

/* ---- whole scenarios ---- */

static bool is_written_for(const struct scenario *s, const struct subject *node) {
    return strcmp(setup_node(s), node->impl->name) == 0 && !node->must_be_tested;
}

static const char *file_name(const char *path) {
    return strchr(path, '/') != nullptr ? strrchr(path, '/') + 1 : path;
}

/* Two builds of a library have the same file name. Executables all ignore the same settings. */
static bool is_recorded_from_other_build(const struct scenario *s, const struct subject *node) {
    const char *recorded = setup_node(s), *name = node->impl->name;
    if (node->must_be_tested || !scenario_is_reproducer(s)) return false;
    return strcmp(file_name(recorded), file_name(name)) == 0 ||
           (strstr(recorded, SERVER_SUFFIX) != nullptr && strstr(name, SERVER_SUFFIX) != nullptr);
}

static bool has_larger_commands(const struct scenario *s, const struct node_facts *facts) {
    return facts->command_max != 0 &&
           setup_read(s, setup_seed(s)).settings.config.command_size > facts->command_max;
}

static bool has_mixed_pre_vote(const struct scenario *s) {
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    for (uint32_t id = 2; id <= config.nodes + config.spares; id++)
        if ((config.pre_vote >> id % 8 & 1) != (config.pre_vote >> 1 & 1)) return true;
    return false;
}

/* The recording of a run names its node. It may hold whatever a campaign does to every node, such as
 * options that the node ignores. A regression test is such a recording without the name. Any other
 * scenario that names its node may break promises to that node, but not ask for what it cannot do. */
const char *requirement_missing(const struct scenario *s, const struct subject *node) {
    const struct node_impl *impl = node->impl;
    bool is_named = is_written_for(s, node) || scenario_is_regression_test(s) ||
                    is_recorded_from_other_build(s, node);
    const bool is_recording = is_named && scenario_is_reproducer(s);
    const enum level level = level_of_run(s, node);
    capability_set has =
        node_facts(impl)->capabilities | (is_named ? HOST_PRE_VOTE | HOST_CHECK_QUORUM : 0);
    bool must_be_tested = node->must_be_tested || scenario_find(s, FORM_FOUND) != nullptr;
    if (!node_takes_commands(impl)) has |= HOST_READS; /* They become gets. */
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *line = &s->statements[i];
        const char *missing = name_capability(setup_capability(s, line) & ~has);
        if (missing == nullptr) missing = kv_statement_missing(s, line, impl);
        if (missing == nullptr && !is_named) missing = ruled_out(line, impl);
        if (missing == nullptr && !is_recording) missing = missing_means(s, line, impl);
        if (missing == nullptr && !is_recording && level_of_stage(line) > level)
            missing = levels[level_of_stage(line)];
        if (missing == nullptr && must_be_tested) missing = missing_effect(line, impl);
        if (missing != nullptr) return missing;
    }
    if (!node_fits_cluster(impl, setup_read(s, setup_seed(s)).settings.config.nodes))
        return "a cluster of this size";
    if (!is_named && has_larger_commands(s, node_facts(impl)))
        return "commands above `command_max`";
    if (!is_named && needs_equal_pre_vote(impl) && has_mixed_pre_vote(s))
        return guarantees_rule_out(guarantee_bit(GUARANTEE_EQUAL_PRE_VOTE));
    enum level needed = level_of_scenario(s, impl);
    return needed > level ? levels[needed] : nullptr;
}

static bool has_other_quorums(const struct scenario *s, const struct node_facts *facts) {
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    for (uint32_t voters = config.nodes; voters <= config.nodes + config.spares; voters++)
        if (facts->election_quorum[voters] > voters / 2 + 1 ||
            facts->commit_quorum[voters] > voters / 2 + 1)
            return true;
    return false;
}

static bool is_unmet(const struct play_result *result) {
    return result->outcome == PLAY_UNMET || result->outcome == PLAY_IMPOSSIBLE;
}

const char *requirement_of_setup(const struct scenario *s, const struct play_result *result) {
    if (!is_unmet(result)) return nullptr;
    for (size_t i = result->statement + 1; i-- > 0;) {
        const struct statement *mark = &s->statements[i];
        if (statement_has(mark, TRAIT_SETUP_MARK))
            return mark->form == FORM_SETUP ? scenario_text(s, mark->name) : nullptr;
    }
    return nullptr;
}

/* A scenario that was not written for this node presumes that its quorums are majorities. */
const char *requirement_unmet(const struct scenario *s, const struct subject *node,
                              const struct play_result *result) {
    const struct statement *assumes = scenario_find(s, FORM_ASSUMES);
    const char *setup = requirement_of_setup(s, result);
    if (!is_unmet(result)) return nullptr;
    bool is_generic = node->must_be_tested || scenario_find(s, FORM_NODE) == nullptr;
    if (assumes != nullptr && setup == nullptr) return scenario_text(s, assumes->name);
    return is_generic && has_other_quorums(s, node_facts(node->impl)) ? "majority quorums" : setup;
}

const char *requirement_broken(const struct scenario *s, const struct subject *node,
                               const struct play_result *result) {
    if (result->broken == 0 || is_written_for(s, node)) return nullptr;
    /* An executable has a setup phase without asking for one, so that excuses only scenarios for any Raft. */
    if (result->broken == guarantee_bit(GUARANTEE_SETUP_PHASE) && !node->must_be_tested &&
        node_facts(node->impl)->has_description && scenario_find(s, FORM_REFERENCE) == nullptr &&
        scenario_find(s, FORM_COVERS) == nullptr && scenario_find(s, FORM_FOUND) == nullptr)
        return nullptr;
    return guarantees_rule_out(result->broken);
}

const char *requirement_of_kept(const struct scenario *s, const struct subject *node,
                                check_set enabled) {
    enum check_id check;
    if (!kept_test_check(s, &check)) return nullptr;
    if (level_of_check(check, node->impl) > level_of_run(s, node))
        return levels[check_level(check)];
    return enabled & check_list_read(s) & check_bit(check) ? nullptr
                                                           : "the check that it was kept for";
}
