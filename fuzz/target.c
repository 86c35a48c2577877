/* target.c - parses the options of a fuzz target, limits the time of an input, and counts runs. */
#include "target.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/common/simulated_libc.h"
#include "base/common/store.h"
#include "base/os/clock.h"
#include "base/os/confinement/confine.h"
#include "base/os/confinement/restriction.h"
#include "base/os/exit_code.h"
#include "base/os/threaded_library.h"
#include "behaviour.h"
#include "node/catalog/build_id.h"
#include "node/catalog/nodes.h"
#include "search/campaign/finding_table.h"
#include "search/campaign/known.h"
#include "search/fuzzing/fuzzer.h"

struct target target;

static struct known_entry *accepted;
static size_t accepted_count;
static struct fuzzer_totals totals;
static bool is_started_by_raftsim;

/* For --keep-going. */
static bool keeps_going;
static const char *finding_prefix = "";
static struct finding_table reported;
static struct {
    const uint8_t *data;
    size_t size;
} current;

/* ---- the time limit of an input ---- */

/* libFuzzer's own limit counts the time in which the process was stopped (Ctrl-Z, a suspended
 * machine). This timer ticks once a second, and all ticks during a stop count as one. */
static volatile sig_atomic_t ticks; /* Since the input began. */

static void tick(int signal_number) {
    static const char message[] = "the input exceeded its time limit\n";
    (void)signal_number;
    if (++ticks <= CAMPAIGN_HANG_SECONDS) return;
    ssize_t written = write(STDERR_FILENO, message, sizeof message - 1);
    (void)written;
    abort();
}

/* The engine's handler reads the clock, and may interrupt a node, whose clocks are simulated. */
static struct sigaction engine_alarm;

static void forward_alarm(int signal_number, siginfo_t *info, void *context) {
    struct simulated_libc *interrupted = simulated_libc_current;
    simulated_libc_current = nullptr;
    engine_alarm.sa_sigaction(signal_number, info, context);
    simulated_libc_current = interrupted;
}

static void wrap_alarm(void) {
    sigaction(SIGALRM, nullptr, &engine_alarm);
    struct sigaction action = engine_alarm;
    action.sa_sigaction = forward_alarm;
    if (engine_alarm.sa_flags & SA_SIGINFO) sigaction(SIGALRM, &action, nullptr);
}

/* The runtime of a Go library requires SA_ONSTACK. */
static void start_timer(void) {
    timer_t timer;
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGVTALRM};
    const struct itimerspec second = {.it_interval.tv_sec = 1, .it_value.tv_sec = 1};
    struct sigaction action = {.sa_handler = tick, .sa_flags = SA_RESTART | SA_ONSTACK};
    wrap_alarm();
    threaded_library_intercept_faults();
    sigaction(SIGVTALRM, &action, nullptr);
    if (timer_create(CLOCK_MONOTONIC, &event, &timer) == 0)
        timer_settime(timer, 0, &second, nullptr);
}

/* ---- options ---- */

[[noreturn]] static void reject(const char *what, const char *value, const char *problem) {
    fprintf(stderr, "%s '%s': %s\n", what, value, problem);
    exit(EXIT_USAGE);
}

/* Returns the text after the prefix, or nullptr. */
static char *value_of(char *argument, const char *prefix) {
    return strncmp(argument, prefix, strlen(prefix)) == 0 ? argument + strlen(prefix) : nullptr;
}

static void parse_conditions(const char *text) {
    char cause[KNOWN_LINE_MAX];
    struct text error = text_begin(cause, sizeof cause);
    if (accepted_count == 0) reject("conditions", text, "expected --accept before them");
    if (!conditions_parse(text, &accepted[accepted_count - 1].conditions, &error))
        reject("conditions", text, cause);
}

static void parse_check(const char *name, check_set *checks) {
    enum check_id id;
    if (strcmp(name, "paper") == 0) ignored_parse(&target.ignored, IGNORED_OUTSIDE_PAPER_NAME);
    else if (check_find(name, &id)) *checks |= check_bit(id);
    else reject("check", name, "expected paper, or one of 'raftsim list checks'");
}

static void parse_ignored(const char *signature) {
    const char *problem = ignored_parse(&target.ignored, signature);
    if (problem != nullptr) reject("signature", signature, problem);
}

static void parse_option(char *argument, check_set *checks) {
    char *node = value_of(argument, "--node="), *request = value_of(argument, "--request=");
    char *check = value_of(argument, "--check="), *pattern = value_of(argument, "--accept=");
    char *conditions = value_of(argument, "--when="), *build = value_of(argument, "--build=");
    if (build != nullptr && strcmp(build, build_id) != 0)
        reject("build", build, "the fuzzer was built from other sources; run './dev fuzz' again");
    is_started_by_raftsim |= build != nullptr;
    if (node != nullptr) target.node = node;
    if (request != nullptr) target.request = request;
    if (check != nullptr) parse_check(check, checks);
    const char *signature = value_of(argument, "--ignore=");
    if (signature != nullptr) parse_ignored(signature);
    if (pattern != nullptr) accepted[accepted_count++].pattern = pattern;
    if (conditions != nullptr) parse_conditions(conditions);
    if (strcmp(argument, "--harmless") == 0) {
        if (accepted_count == 0) reject("option", argument, "expected --accept before it");
        accepted[accepted_count - 1].is_harmless = true;
    }
    char *prefix = value_of(argument, "-artifact_prefix="),
         *others = value_of(argument, "--beside=");
    if (prefix != nullptr) finding_prefix = prefix;
    if (others != nullptr) target.other_fuzzers = (uint32_t)strtoul(others, nullptr, 10);
    target.has_named_starts |= strcmp(argument, "--named") == 0;
    keeps_going |= strcmp(argument, "--keep-going") == 0;
}

static void print_totals(void) {
    char
        line[(3 + CASE_COUNT + DECODED_TOTAL_COUNT) * 21 + 1]; /* A number has at most 20 digits. */
    struct text t = text_begin(line, sizeof line);
    text_add(&t, " %" PRIu64 " %" PRIu64 " %" PRIu64, totals.passed, totals.undecided,
             totals.steps);
    for (int i = 0; i < CASE_COUNT; i++) text_add(&t, " %" PRIu64, totals.cases.of[i]);
    for (int i = 0; i < DECODED_TOTAL_COUNT; i++)
        text_add(&t, " %" PRIu64, totals.cases.decoded[i]);
    fprintf(stderr, "raftsim-totals%s\n", line);
}

/* `raftsim fuzz` names the directories in which the engine saves inputs, and confines its targets. Started by hand, an
 * engine may write anywhere, and start copies of the target. */
static void prepare_confinement(int argc, char **argv) {
    confine_set_loader(is_started_by_raftsim ? CONFINE_LOADER_CALLER : CONFINE_LOADER_FREE_CALLER);
    if (!is_started_by_raftsim) return;
    for (int i = 1; i < argc; i++)
        if (argv[i][0] != '-') restriction_allow(argv[i]);
    restriction_allow(finding_prefix);
}

void target_initialize(int argc, char **argv) {
    const char *variable = getenv("RAFTSIM_NODE");
    check_set checks = 0;
    target.node = variable != nullptr ? variable : "raft";
    target.request = INPUT_REQUEST_DEFAULT;
    accepted = exit_if_null(calloc((size_t)argc + 1, sizeof *accepted));
    for (int i = 1; i < argc; i++) parse_option(argv[i], &checks);
    prepare_confinement(argc, argv);
    struct node_problem problem;
    const struct node_impl *impl = node_open_argument(target.node, &problem);
    if (impl == nullptr) reject("node", target.node, problem.text);
    if (!input_request_parse(target.request, impl, &target.campaign))
        reject("request", target.request, "expected text such as '3..5 lease=0'");
    if (!simulator_new(&target.simulator, impl, checks != 0 ? checks : CHECK_ALL))
        reject("node", target.node, "cannot allocate the simulator");
    atexit(print_totals);
}

/* ---- runs ---- */

void target_begin_input(const uint8_t *data, size_t size) {
    static bool has_timer; /* A fork server would not inherit a timer from the initialisation. */
    ticks = 0;
    current.data = data;
    current.size = size;
    if (!has_timer) start_timer();
    has_timer = true;
    behaviour_note_input();
}

/* Returns the first entry that accepts the violation, or nullptr. */
static const struct known_entry *find_accepted(const struct violation *violation,
                                               char signature[OUTCOME_SIGNATURE_MAX]) {
    struct text t = text_begin(signature, OUTCOME_SIGNATURE_MAX);
    violation_add_signature(&t, violation);
    const struct circumstances run =
        circumstances_of(&target.simulator.cluster->circumstances, violation);
    for (size_t i = 0; i < accepted_count; i++)
        if (known_accepts(&accepted[i], signature, &run)) return &accepted[i];
    return nullptr;
}

bool target_ignores(const struct violation *violation, struct ignored *ignored) {
    char signature[OUTCOME_SIGNATURE_MAX];
    const struct known_entry *entry =
        violation->is_found ? find_accepted(violation, signature) : nullptr;
    if (entry == nullptr || !entry->is_harmless || !ignored_add(ignored, violation)) return false;
    fprintf(stderr, "raftsim-harmless %td %s\n", entry - accepted, signature);
    ticks = 0;
    return true;
}

static bool is_accepted(const struct violation *violation) {
    char signature[OUTCOME_SIGNATURE_MAX];
    const struct known_entry *entry = find_accepted(violation, signature);
    if (entry == nullptr && !finding_table_has(&reported, signature)) return false;
    fprintf(stderr, "raftsim-accepted %zu %s\n",
            entry != nullptr ? (size_t)(entry - accepted) : accepted_count, signature);
    return true;
}

/* After abort(), a new process would have to run the whole corpus again. Returns false if the input cannot be
 * saved. */
static bool save_and_continue(const struct violation *violation) {
    char signature[OUTCOME_SIGNATURE_MAX], path[PATH_MAX];
    struct text name = text_begin(signature, sizeof signature), t = text_begin(path, sizeof path);
    struct store_error error;
    violation_add_signature(&name, violation);
    text_add(&t, "%sviolation-%d-%zu", finding_prefix, (int)getpid(), reported.count);
    if (t.is_cut || !store_file(path, STORE_NEW, (const char *)current.data, current.size, &error))
        return false;
    finding_table_add(&reported, signature, 0);
    fprintf(stderr, "raftsim-saved %s\n", path);
    return true;
}

/* If the replay of the input passes, nothing else describes the failure. */
static void print_details(const struct violation *violation) {
    static struct description description;
    char line[OUTCOME_SIGNATURE_MAX + EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    violation_add_signature(&t, violation);
    fprintf(stderr, "raftsim-signature %s\n", line);
    for (uint32_t i = 0; i < violation->evidence_count; i++) {
        t = text_begin(line, sizeof line);
        evidence_add_line(&t, &violation->evidence[i]);
        fprintf(stderr, "raftsim-detail %s\n", line);
    }
    describe_cluster(target.simulator.cluster, &description);
    char *rest = description.backtrace;
    for (const char *frame; (frame = strsep(&rest, "\n")) != nullptr && rest != nullptr;)
        fprintf(stderr, "raftsim-detail %s\n", frame);
}

int target_end_run(const struct violation *violation, bool is_undecided, uint64_t steps) {
    const double report_seconds = 0.05;
    static double report_due;
    totals.steps += steps;
    if (violation->is_found && !is_accepted(violation)) {
        print_totals();
        fprintf(stderr, "\n%s: %s\n", check_table[violation->check].name, violation->text);
        print_details(violation);
        if (!keeps_going || !save_and_continue(violation)) abort();
    }
    /* The mutations of a failing input would mostly repeat its violation. */
    int result = violation->is_found ? REJECTED : 0;
    if (!violation->is_found) {
        ++*(is_undecided ? &totals.undecided : &totals.passed);
        if (!is_undecided) case_counts_add(&totals.cases, checks_cases(target.simulator.checks));
        behaviour_note_counts(target.simulator.cluster);
    }
    if (clock_seconds() < report_due) return result;
    report_due = clock_seconds() + report_seconds;
    print_totals();
    return result;
}

/* The sleep must not look like an input that hangs. */
static void sleep_for(double seconds) {
    const double nap_seconds = 0.5, end = clock_seconds() + seconds;
    for (double left; (left = end - clock_seconds()) > 0;) {
        ticks = 0;
        print_totals();
        usleep((useconds_t)(1e6 * (left < nap_seconds ? left : nap_seconds)));
    }
}

bool target_keep_to_share(double share) {
    const double slice_seconds = 0.05;
    static double slice_start;
    if (target.other_fuzzers == 0) return false;
    if (slice_start == 0) slice_start = clock_seconds();
    const double seconds = clock_seconds() - slice_start;
    if (seconds < slice_seconds) return false;
    sleep_for(seconds / (share * target.other_fuzzers) - seconds);
    slice_start = clock_seconds();
    return true;
}
