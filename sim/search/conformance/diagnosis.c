/* diagnosis.c - matches a failed test and a trial run against the usual mistakes. */
#include "diagnosis.h"

#include <string.h>

#include "base/os/os_error.h"
#include "node/catalog/needs.h"
#include "run/scenario/scenario_parse.h"

/* ---- evidence of the trial run ---- */

static const char *find_in_packets(const struct activity *trial) {
    if (trial->has_sent_late)
        return "the node sends, but not within four election timeouts: use the timeouts of "
               "host_config, or declare its own in host_impl";
    if (trial->has_sent) return nullptr;
    if (!trial->has_timer)
        return "the node never calls send(): start() must set a timer that leads to an election";
    return "the node never calls send(), although its timers fire: they must lead to an election, "
           "and each packet must go to send()";
}

/* A command was applied, so there were a term, a leader and a committed entry to report. */
static const char *find_in_status(const struct activity *trial, enum level level) {
    if (!trial->has_applied) return nullptr;
    if (level >= LEVEL_ROLE && !trial->has_term)
        return "status() always reports term 0: fill in role, term, vote and leader, or declare "
               "level 0";
    if (level >= LEVEL_ROLE && !trial->has_leader)
        return "status() never reports a leader, although commands are applied";
    if (level >= LEVEL_LOG && !(trial->has_entry && trial->has_commit))
        return "status() always reports 0 for commit or last: fill in both, or declare level 1";
    return nullptr;
}

static const char *find_in_files(const struct activity *trial, const struct node_impl *impl) {
    if (!trial->has_applied || trial->has_synced ||
        node_requires(impl, HOST_NO_POWER_LOSS | HOST_NO_CRASHES))
        return nullptr;
    if (!trial->has_written)
        return "the node writes no file: it must keep its term, vote and log in the host's files";
    return "the node never syncs its writes: call sync() before it sends, or declare "
           "HOST_NO_POWER_LOSS";
}

static const char *find_in_commands(const struct activity *trial) {
    if (trial->has_applied && !trial->has_replied)
        return "the node never calls reply() with HOST_OK: answer so once it has applied the "
               "command";
    if (trial->has_committed_command && !trial->has_applied)
        return "the node never calls apply(): pass each committed command to the host";
    if (trial->has_forgotten)
        return "a restart of all nodes loses committed commands: start() must read the term, the "
               "vote and the log back from the files";
    return nullptr;
}

/* ---- evidence of the failed test ---- */

static bool names_voter(const struct violation *v) {
#define POSITION(name) POSITION_##name,
    enum { VIOLATION_FIELDS(POSITION, POSITION, POSITION) };
#undef POSITION
    for (uint32_t i = 0; i < v->field_count; i++)
        if (v->fields[i].name == POSITION_voter) return v->fields[i].value != 0;
    return false;
}

/* Only these messages rest on a probe alone. If no voter is named, the leader may have miscounted. */
static const char *find_in_probes(const struct violation *v) {
    bool is_of_probe = message_has(v->message, LACKS_SYNC) ||
                       (v->message == MESSAGE_VOTES_NOT_DURABLE && names_voter(v));
    if (!v->is_found || !is_of_probe) return nullptr;
    return "a copy of the node, started on its synced files, lacks this: sync before send(), and "
           "read everything back in start()";
}

static const char *find_in_snapshots(const struct activity *a) {
    if (a->has_skipped_load)
        return "a node that has taken a snapshot does not call restore() when it restarts";
    if (a->has_skipped_install && !a->has_installed)
        return "snapshots are taken, but never restored: a follower must pass one to restore()";
    return nullptr;
}

/* ---- both ---- */

/* The order puts a cause before its consequences. */
static const char *find_mistake(const struct node_test *test, const struct activity *trial) {
    const struct node_impl *impl = test->job.impl;
    enum level level = needs_level(impl, &(struct cluster_config){.observe = test->job.observe});
    const char *mistake = find_in_packets(trial);
    if (mistake == nullptr) mistake = find_in_status(trial, level);
    if (mistake == nullptr) mistake = find_in_files(trial, impl);
    if (mistake == nullptr) mistake = find_in_probes(&test->result.play.violation);
    if (mistake == nullptr) mistake = find_in_commands(trial);
    return mistake != nullptr ? mistake : find_in_snapshots(&test->activity);
}

/* A crash, a panic and a breach of the interface explain themselves. */
static bool needs_hint(const struct node_test *test) {
    const struct violation *v = &test->result.play.violation;
    if (test->hint != nullptr || !test->result.has_failed || test->result.has_died) return false;
    if (v->is_found && (v->check == CHECK_PANIC || v->check == CHECK_CONTRACT)) return false;
    return node_facts(test->job.impl)->has_declarations;
}

/* The checks are off, because a violation would end the trial before the node has shown what it does. */
bool diagnosis_add_hint(struct node_test *test) {
#define CALM "cluster 3\nworkload rate 2/s clients 1\nrun 60s\n"
#define RESTART "crash n1\ncrash n2\ncrash n3\nrestart n1\nrestart n2\nrestart n3\nrun 10s\n"
    static struct job_result result;
    struct scenario scenario;
    struct scenario_errors errors;
    struct activity trial;
    if (!needs_hint(test)) return true;
    const char *text = node_may_crash(test->job.impl) ? CALM RESTART : CALM;
    if (!scenario_parse(text, strlen(text), &scenario, &errors)) return os_fail_allocation();
    const struct job job = {.scenario = &scenario,
                            .impl = test->job.impl,
                            .first = 1,
                            .last = 1,
                            .enabled = check_bit(CHECK_PANIC),
                            .observe = test->job.observe,
                            .hang_seconds = test->job.hang_seconds,
                            .is_quiet = true};
    bool is_done = activity_of_job(job, &result, &trial);
    /* Only a whole minute shows that something never happens. A restart may well end the run. */
    const struct statement *calm = scenario_find(&scenario, FORM_RUN);
    bool is_whole = !result.has_failed || &scenario.statements[result.play.statement] > calm;
    if (is_done && is_whole) test->hint = find_mistake(test, &trial);
    scenario_free(&scenario);
    return is_done;
}
