/* requirement.c - compares each statement with the declarations and the level of a node. */
#include "requirement.h"

#include <string.h>

#include "base/common/node_set.h"
#include "check/rules/observables.h"
#include "check_list.h"
#include "key_value/scenario/kv_statement.h"
#include "node/catalog/declared_options.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_mixed.h"
#include "node/machine/shared_object.h"

/* ---- capabilities ---- */

static const char *name_capability(uint32_t flag) {
    switch (flag) {
    case 0: return NULL;
    case NODE_HAS_SESSIONS: return "client sessions";
    case NODE_HAS_READS: return "reads";
    case NODE_REPEATS_READS: return "retried reads";
    case NODE_HAS_STORE: return "a durable state machine";
    case NODE_SURVIVES_TEARS: return "torn writes";
    case NODE_HAS_TRANSFERS: return "leadership transfers";
    case NODE_HAS_CHANGES: return "membership changes";
    case NODE_HAS_PRE_VOTE: return "pre-vote";
    case NODE_HAS_CHECK_QUORUM: return "check-quorum";
    case NODE_HAS_FORMAT: return "a sector format";
    case NODE_HAS_RECOVERY: return "recovery from corruption";
    case NODE_HAS_BUILDS: return "a second build, as in 'node A->B'";
    default: assert(false); return NULL;
    }
}

static bool declares(const struct node_impl *impl, uint32_t capability) {
    return (node_declarations(impl)->capabilities & capability) != 0;
}

static bool fails_save(const struct statement *s) {
    return s->form == FORM_FAIL_WRITE || s->form == FORM_FAIL_SYNC;
}

/* These statements can run on any node, but they test nothing unless it declares the capability. */
static const char *missing_effect(const struct statement *s, const struct node_impl *impl) {
    /* Unless a node is told of a failed write, its process just exits. */
    bool is_told = (impl->supports & NODE_HEARS_FAILURES) ||
                   (fails_save(s) && declares(impl, HOST_FILE_ERRORS));
    if ((fails_save(s) || s->form == FORM_SYNC_FULL || s->form == FORM_SYNC_FAIL) && !is_told)
        return "handling of failed writes";
    if (s->form != FORM_CHECK) return NULL;
    bool needs_resets = s->word == CHECK_CONTACT + 1 || s->word == CHECK_LEASE_PROMISE + 1;
    if (needs_resets && !node_resets_timer(impl)) return "timer resets";
    bool needs_next = s->word == CHECK_NEXT_ABOVE_MATCH + 1;
    return needs_next && !(impl->supports & NODE_HAS_NEXT) ? "next indexes" : NULL;
}

/* ---- what a node rules out ---- */

static const char *ruled_out_by_host(const struct statement *s, const struct node_impl *impl) {
    if (statement_has(s, TRAIT_CRASH) && !node_may_crash(impl)) return "crashes";
    if (statement_has(s, TRAIT_SYNCS) && node_requires(impl, HOST_NO_POWER_LOSS | HOST_NO_CRASHES))
        return "synced writes";
    switch (s->form) {
    case FORM_START: return "a prepared disk (`start`)";
    case FORM_NEXT: return impl->supports & NODE_HAS_NEXT ? NULL : "next indexes";
    case FORM_CORRUPT: return "a known place of an entry in the files";
    case FORM_SPARE: return name_capability(NODE_HAS_CHANGES & ~impl->supports);
    default: return NULL;
    }
}

static bool fails_file_call(const struct statement *s) {
    const struct grammar_row *row = &grammar_table[s->form];
    return row->kind == KIND_ACTION && row->action != ACTION_TYPE_COUNT &&
           action_table[row->action].fails != FILES_NO_CALL;
}

/* The statement would break a promise that raftsim makes to the node. */
static const char *ruled_out(const struct statement *s, const struct node_impl *impl) {
    bool has_one_voter =
        (s->form == FORM_CLUSTER && s->size == 1) ||
        (s->form == FORM_RECONFIGURE && node_set_count(s->set) == 1 && s->set_aliases == 0);
    if (has_one_voter && (impl->supports & NODE_NEEDS_TWO_VOTERS)) return "a single voter";
    if (s->form == FORM_SET_OPTION && !declares(impl, HOST_OPTIONS)) return "declared options";
    if (s->form == FORM_DISCONNECT && !declares(impl, HOST_DISCONNECTS)) return "connection resets";
    if (s->form == FORM_SILENCE && !node_facts(impl)->has_tcp) return "simulated TCP";
    if (s->form == FORM_SHUTDOWN && !declares(impl, HOST_SHUTDOWNS)) return "clean shutdowns";
    if (statement_has(s, TRAIT_SCHEDULE) && !node_has_tasks(impl)) return "concurrent tasks";
    if (node_facts(impl)->has_own_files) return ruled_out_by_host(s, impl);
    if ((fails_file_call(s) && !fails_save(s)) || s->form == FORM_TEAR_KILL)
        return "the files of host.h";
    bool is_of_files = s->form == FORM_TEAR_FILE || s->form == FORM_TEAR_END ||
                       s->form == FORM_CORRUPT_SECTOR || s->form == FORM_CORRUPT_PLACE;
    if (is_of_files && !(impl->supports & NODE_HAS_FORMAT)) return "files";
    if (s->form == FORM_START && (impl->supports & NODE_LOGS_FIRST_MEMBERS))
        return "a log that does not begin with a configuration";
    return NULL;
}

/* ---- levels ---- */

static const char *const levels[] = {[LEVEL_ROLE] = "level 1",
                                     [LEVEL_LOG] = "level 2",
                                     [LEVEL_REPLICATION] = "level 3",
                                     [LEVEL_NODE_H] = "state that no level reveals"};

/* A server's driver may name the leader at level 0, and so may its messages. */
static enum level level_of_leader(const struct node_impl *impl) {
    return node_names_leader(impl) || node_facts(impl)->decoder != NULL ? LEVEL_CALLS : LEVEL_ROLE;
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
    case FORM_LEADER: return level_of_leader(impl);
    case FORM_RECONFIGURE: return s->source == 0 ? level_of_leader(impl) : LEVEL_CALLS;
    default: return grammar_table[s->form].level;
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
    return scenario_find(s, FORM_CHECK) != NULL && least_check > most ? least_check : most;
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
    return strchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path;
}

/* Two builds of a library have the same file name. Executables all ignore the same settings. */
static bool is_recorded_from_other_build(const struct scenario *s, const struct subject *node) {
    const char *recorded = setup_node(s), *name = node->impl->name;
    if (node->must_be_tested || !scenario_is_reproducer(s)) return false;
    return strcmp(file_name(recorded), file_name(name)) == 0 ||
           (strstr(recorded, SERVER_SUFFIX) != NULL && strstr(name, SERVER_SUFFIX) != NULL);
}

static bool has_larger_commands(const struct scenario *s, const struct host_impl *host) {
    enum { COMMAND_MAX_DEFAULT = 64 };
    uint32_t max = host->command_max != 0 ? host->command_max : COMMAND_MAX_DEFAULT;
    return setup_read(s, setup_seed(s)).settings.config.command_size > max;
}

static bool has_mixed_pre_vote(const struct scenario *s) {
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    for (uint32_t id = 2; id <= config.nodes + config.spares; id++)
        if ((config.pre_vote >> id % 8 & 1) != (config.pre_vote >> 1 & 1)) return true;
    return false;
}

/* The recording of a run names its node. It may hold whatever a campaign does to every node, such as
 * options that the node ignores. A regression test is such a recording without the name. */
const char *requirement_missing(const struct scenario *s, const struct subject *node) {
    const struct node_impl *impl = node->impl;
    bool is_named = is_written_for(s, node) || scenario_is_regression_test(s) ||
                    is_recorded_from_other_build(s, node);
    uint32_t supports = impl->supports | (is_named ? NODE_HAS_PRE_VOTE | NODE_HAS_CHECK_QUORUM : 0);
    bool must_be_tested = node->must_be_tested || scenario_find(s, FORM_FOUND) != NULL;
    if (!node_takes_commands(impl)) supports |= NODE_HAS_READS; /* They become gets. */
    if (declares(impl, HOST_RECOVERY)) supports |= NODE_HAS_RECOVERY;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *line = &s->statements[i];
        const char *missing = name_capability(setup_capability(s, line) & ~supports);
        if (missing == NULL) missing = kv_statement_missing(s, line, impl);
        if (missing == NULL && !is_named) missing = ruled_out(line, impl);
        if (missing == NULL && must_be_tested) missing = missing_effect(line, impl);
        if (missing != NULL) return missing;
    }
    if (!node_fits_cluster(impl, setup_read(s, setup_seed(s)).settings.config.nodes))
        return "a cluster of this size";
    if (!is_named && has_larger_commands(s, node_declarations(impl)))
        return "commands above `command_max`";
    if (!is_named && needs_equal_pre_vote(impl) && has_mixed_pre_vote(s))
        return guarantees_rule_out(guarantee_bit(GUARANTEE_EQUAL_PRE_VOTE));
    enum level needed = level_of_scenario(s, impl);
    return needed > level_of_run(s, node) ? levels[needed] : NULL;
}

static bool has_other_quorums(const struct scenario *s, const struct host_impl *host) {
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    for (uint32_t voters = config.nodes; voters <= config.nodes + config.spares; voters++)
        if (host->election_quorum[voters] > voters / 2 + 1 ||
            host->commit_quorum[voters] > voters / 2 + 1)
            return true;
    return false;
}

static bool is_unmet(const struct play_result *result) {
    return result->outcome == PLAY_UNMET || result->outcome == PLAY_IMPOSSIBLE;
}

const char *requirement_of_setup(const struct scenario *s, const struct play_result *result) {
    if (!is_unmet(result)) return NULL;
    for (size_t i = result->statement + 1; i-- > 0;) {
        const struct statement *mark = &s->statements[i];
        if (statement_has(mark, TRAIT_SETUP_MARK))
            return mark->form == FORM_SETUP ? scenario_text(s, mark->name) : NULL;
    }
    return NULL;
}

/* A scenario that was not written for this node presumes that its quorums are majorities. */
const char *requirement_unmet(const struct scenario *s, const struct subject *node,
                              const struct play_result *result) {
    const struct statement *assumes = scenario_find(s, FORM_ASSUMES);
    const char *setup = requirement_of_setup(s, result);
    if (!is_unmet(result)) return NULL;
    const struct host_impl *host = node_declarations(node->impl);
    bool is_generic = node->must_be_tested || scenario_find(s, FORM_NODE) == NULL;
    if (assumes != NULL && setup == NULL) return scenario_text(s, assumes->name);
    /* The Go SDK of 0.7.0 declares large quorums for such a node, which does not need them. */
    if (declared_replacement(node->impl) != NULL) return setup;
    return is_generic && has_other_quorums(s, host) ? "majority quorums" : setup;
}

const char *requirement_broken(const struct scenario *s, const struct subject *node,
                               const struct play_result *result) {
    if (result->broken == 0 || is_written_for(s, node)) return NULL;
    /* An executable has a setup phase without asking for one, so that excuses only scenarios for any Raft. */
    if (result->broken == guarantee_bit(GUARANTEE_SETUP_PHASE) && !node->must_be_tested &&
        node_runtime(node->impl)->has_description && scenario_find(s, FORM_REFERENCE) == NULL &&
        scenario_find(s, FORM_COVERS) == NULL && scenario_find(s, FORM_FOUND) == NULL)
        return NULL;
    return guarantees_rule_out(result->broken);
}

const char *requirement_of_kept(const struct scenario *s, const struct subject *node,
                                check_set enabled) {
    enum check_id check;
    if (!check_list_find_kept(s, &check)) return NULL;
    if (level_of_check(check, node->impl) > level_of_run(s, node))
        return levels[check_level(check)];
    return enabled & check_list_read(s) & check_bit(check) ? NULL
                                                           : "the check that it was kept for";
}
