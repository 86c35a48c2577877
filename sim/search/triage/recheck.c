/* recheck.c - keeps the list of --recheck, and replays its scenarios. */
#include "recheck.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "base/common/hash.h"
#include "base/common/parse.h"
#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "later_failure.h"
#include "outcome_text.h"
#include "repro_command.h"
#include "run/scenario/scenario_file.h"
#include "search/campaign/known.h"
#include "search/campaign/resume_file.h"
#include "stored_scenario.h"

static const uint64_t seed_max = UINT64_MAX / 2;

/* ---- the list ---- */

static void name_file(struct recheck *r, const struct common_options *o) {
    char options[OUTPUT_COMMAND_MAX];
    struct text words = text_begin(options, sizeof options);
    struct text path = text_begin(r->path, sizeof r->path);
    repro_add_options(&o->campaign, &words);
    text_add(&path, "%s/", o->out_dir);
    repro_node_name(o->campaign.impl, &path);
    text_add(&path, "-%08" PRIx32 ".failures", (uint32_t)XXH3_64bits(options, strlen(options)));
}

static void add_rechecked_scenario(struct recheck *r, uint64_t seed, const char *name) {
    for (size_t i = 0; i < r->count; i++)
        if (strcmp(r->scenarios[i].name, name) == 0) return;
    if (r->count == RECHECK_SCENARIOS_MAX)
        memmove(r->scenarios, r->scenarios + 1, --r->count * sizeof r->scenarios[0]);
    struct rechecked *added = &r->scenarios[r->count++];
    added->seed = seed;
    snprintf(added->name, sizeof added->name, "%s", name);
}

/* A name has no slash, so the list can refer only to files in its own directory. */
static bool read_line(struct recheck *r, char *line) {
    uint64_t seed;
    char *end = strchr(line, '\n');
    if (end == nullptr) return false;
    *end = 0;
    const char *rest = parse_number(line, seed_max, &seed);
    if (rest == nullptr) return false;
    if (!r->has_failed) {
        r->has_failed = true;
        r->seed = seed;
        return rest[0] == 0;
    }
    if (rest[0] != ' ' || rest[1] == 0 || strchr(rest, '/') != nullptr) return false;
    add_rechecked_scenario(r, seed, rest + 1);
    return true;
}

/* Returns nullptr, or why the list cannot be used. Only a regular file is opened, because a pipe blocks. */
static const char *read_list(struct recheck *r) {
    char line[32 + NAME_MAX];
    struct stat status;
    if (stat(r->path, &status) != 0) return errno == ENOENT ? nullptr : strerror(errno);
    if (!S_ISREG(status.st_mode)) return "not a regular file";
    FILE *in = fopen(r->path, "r");
    if (in == nullptr) return strerror(errno);
    bool is_valid = true;
    while (is_valid && fgets(line, sizeof line, in) != nullptr) is_valid = read_line(r, line);
    fclose(in);
    r->is_read = is_valid && r->has_failed;
    return r->is_read ? nullptr : "not a list of failures";
}

void recheck_add(struct recheck *r, uint64_t seed, const char *scenario) {
    if (r->path[0] == 0) return;
    if (!r->has_failed || seed > r->seed) r->seed = seed;
    r->has_failed = r->is_changed = true;
    if (scenario != nullptr) add_rechecked_scenario(r, seed, strrchr(scenario, '/') + 1);
}

void recheck_end(const struct recheck *r, struct verdict *v) {
    struct store store;
    struct store_error error;
    char path[PATH_MAX];
    if (!r->is_changed) return;
    snprintf(path, sizeof path, "%s", r->path);
    (void)store_make_directories(path); /* If that fails, so does the next call. */
    FILE *out = store_open(&store, r->path, r->is_read ? STORE_UPDATE : STORE_NEW, &error);
    if (out != nullptr) {
        fprintf(out, "%" PRIu64 "\n", r->seed);
        for (size_t i = 0; i < r->count; i++)
            fprintf(out, "%" PRIu64 " %s\n", r->scenarios[i].seed, r->scenarios[i].name);
        if (store_close(&store, out, true, &error)) return;
    }
    verdict_add(v, EXIT_PASSED, "saved-failure", "the next campaign cannot recheck this one: %s",
                error.text);
}

/* ---- replays ---- */

enum replay_outcome { SKIPPED, PASSED, FAILED };

static void report_failure(const struct common_options *o, const char *path,
                           const struct outcome *outcome, struct verdict *v) {
    char signature[OUTCOME_SIGNATURE_MAX], command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    outcome_signature(outcome, signature);
    stored_scenario_add_command(o, path, o->campaign.impl, &t);
    verdict_add(v, exit_code_of(outcome), "saved-failure",
                "%s still fails, with %s: %s; reproduce: %s", path, signature,
                outcome_describe(outcome).message, command);
}

/* Deleting a scenario is the way to forget it, so only a malformed one is reported. */
static enum replay_outcome replay(const struct common_options *o, const char *name,
                                  struct verdict *v) {
    char path[PATH_MAX + NAME_MAX + 1];
    struct stat status;
    struct scenario scenario;
    static struct job_result r, later;
    snprintf(path, sizeof path, "%s/%s", o->out_dir, name);
    if (stat(path, &status) != 0) return SKIPPED;
    if (!S_ISREG(status.st_mode) || !scenario_load(path, &scenario, stderr)) {
        verdict_add(v, EXIT_PASSED, "saved-failure", "%s is not a scenario, and was not replayed",
                    path);
        return SKIPPED;
    }
    const struct job job = stored_scenario_job(o, &scenario, o->campaign.impl);
    const bool is_done = job_run(&job, &r);
    const bool is_known = is_done && r.has_finding && known_find(job.known, &r.outcome) != nullptr;
    if (is_done && !is_known && later_failure_follow(&job, &r, job.known, nullptr, &later))
        r = later;
    scenario_free(&scenario);
    if (!is_done && !interrupt_signal) os_error_print("replay a saved failure");
    if (!is_done || is_known || r.play.broken != 0) return SKIPPED;
    if (!r.has_finding) return PASSED;
    report_failure(o, path, &r.outcome, v);
    return FAILED;
}

void recheck_begin(struct recheck *r, struct common_options *o, struct verdict *v) {
    struct campaign *c = &o->campaign;
    name_file(r, o);
    const char *problem = read_list(r);
    if (problem != nullptr) {
        verdict_add(v, EXIT_PASSED, "saved-failure", "earlier failures were not replayed: %s: %s",
                    r->path, problem);
        r->has_failed = false;
        r->count = 0;
    }
    if (!r->has_failed) return;
    size_t counts[FAILED + 1] = {0};
    for (size_t i = r->count; i-- > 0 && !interrupt_signal;) {
        enum replay_outcome outcome = replay(o, r->scenarios[i].name, v);
        counts[outcome]++;
        if (outcome != FAILED || c->keep_going) continue;
        /* New seeds must wait for the fix. This one gives a full report for the current code. */
        c->first = c->last = r->scenarios[i].seed;
        c->until_covered = 0;
        if (!o->is_quiet)
            fprintf(stderr, "a saved failure still fails; running only its seed, %" PRIu64 "\n",
                    c->first);
        return;
    }
    resume_at(c, r->seed);
    if (o->is_quiet || interrupt_signal) return;
    fprintf(stderr, "saved failures: %zu no longer reproduce%s, %zu still failing, %zu skipped; ",
            counts[PASSED], counts[PASSED] == 1 ? "s" : "", counts[FAILED], counts[SKIPPED]);
    fprintf(stderr, "continuing at seed %" PRIu64 ", the last one that failed\n", c->first);
}
