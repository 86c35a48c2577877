/* fuzzer.c - builds the command line of a libFuzzer target, and parses its output. */
#include "fuzzer.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/store.h"
#include "base/os/clock.h"
#include "base/os/executable.h"
#include "base/os/exit_code.h"
#include "input.h"
#include "near_input.h"
#include "node/catalog/build_id.h"
#include "search/campaign/known.h"

/* The file name of each target, and its subdirectory of the corpus. */
static const struct {
    const char *program, *corpus;
} fuzzer_targets[FUZZER_TARGETS] = {[FUZZER_PLANS] = {"fuzz_cluster", "choices"},
                                    [FUZZER_ACTIONS] = {"fuzz_actions", "actions"}};

/* ---- starting ---- */

/* ./dev fuzz creates the link `libfuzzer`. The targets in `fuzz` may only replay files. */
static bool find_target(enum fuzzer_target target, char path[PATH_MAX]) {
    const char *program = fuzzer_targets[target].program;
    if (executable_relative_path(path, "libfuzzer/%s", program) && access(path, X_OK) == 0)
        return true;
    if (executable_relative_path(path, "fuzz/%s", program) && access(path, X_OK) == 0) return true;
    return executable_relative_path(path, "../libexec/raftsim/%s", program) &&
           (access(path, X_OK) == 0 || os_fail("%s", path));
}

bool fuzzer_has_targets(void) {
    char path[PATH_MAX];
    return find_target(FUZZER_PLANS, path) && find_target(FUZZER_ACTIONS, path);
}

/* A target that was built without libFuzzer rejects its options. */
bool fuzzer_is_built(void) {
    char path[PATH_MAX];
    struct subprocess_program program = {.arguments = (const char *[]){path, "-help=1", nullptr}};
    struct subprocess child;
    return find_target(FUZZER_PLANS, path) && subprocess_start_program(&child, program, nullptr) &&
           subprocess_wait(&child) == SUBPROCESS_DONE;
}

/* A list of owned strings that ends with nullptr. */
struct arguments {
    char **items;
    size_t count;
};

__attribute__((format(printf, 2, 3))) static void add_argument(struct arguments *a,
                                                               const char *format, ...) {
    char *item = nullptr;
    va_list values;
    va_start(values, format);
    int length = vasprintf(&item, format, values);
    va_end(values);
    a->items = (char **)exit_if_null(reallocarray((void *)a->items, a->count + 2, sizeof item));
    a->items[a->count++] = exit_if_null(length >= 0 ? item : nullptr);
    a->items[a->count] = nullptr;
}

static void add_libfuzzer_options(struct arguments *a, const struct fuzzer_options *options) {
    static const char *const fixed[] = {
        /* Long inputs are allowed from the start, because a short input is a short run. */
        "-len_control=0",
        /* Without the entropic power schedule, mutants are found twice as fast. */
        "-entropic=0",
        /* The parent handles Ctrl-C and SIGTERM. */
        "-handle_int=0", "-handle_term=0",
        /* The targets limit the time per input themselves (target.c). libFuzzer would count the time
         * in which it was stopped, and wrongly save an input as slow. */
        "-timeout=0", "-report_slow_units=1000000000",
        /* A campaign has no limit of memory either, and a correct node may map gigabytes. */
        "-rss_limit_mb=0",
        /* Resolving the names of new functions would start llvm-symbolizer. */
        "-print_funcs=0"};
    constexpr int PLAN_SIZE_MAX = 3000; /* With its request. */
    for (size_t i = 0; i < sizeof fixed / sizeof fixed[0]; i++) add_argument(a, "%s", fixed[i]);
    add_argument(a, "-max_len=%zu",
                 options->target == FUZZER_ACTIONS
                     ? NEAR_INPUT_MAX
                     : PLAN_SIZE_MAX + strlen(options->campaign->impl->name));
    add_argument(a, "-seed=%u", options->seed);
}

static void add_ignored(struct arguments *a, const struct ignored *ignored) {
    for (uint32_t i = 0; i < ignored->count; i++) {
        char signature[IGNORED_SIGNATURE_SIZE];
        struct text t = text_begin(signature, sizeof signature);
        ignored_add_signature(&t, ignored->items[i]);
        if (ignored->items[i].message == IGNORED_OUTSIDE_PAPER) add_argument(a, "--check=paper");
        else add_argument(a, "--ignore=%s", signature);
    }
}

static void add_target_options(struct arguments *a, const struct fuzzer_options *options) {
    char request[INPUT_REQUEST_SIZE];
    input_request_format(options->campaign, request);
    add_argument(a, "--build=%s", build_id);
    add_argument(a, "--node=%s", options->campaign->impl->name);
    add_argument(a, "--request=%s", request);
    for (int i = 0; i < CHECK_COUNT && options->campaign->enabled != CHECK_ALL; i++)
        if (options->campaign->enabled >> i & 1) add_argument(a, "--check=%s", check_table[i].name);
    add_ignored(a, &options->campaign->ignored);
    if (options->has_named_starts) add_argument(a, "--named");
    if (options->keeps_going) add_argument(a, "--keep-going");
    if (options->other_fuzzers > 0) add_argument(a, "--beside=%u", options->other_fuzzers);
    for (size_t i = 0; i < options->accepted_count; i++) {
        const struct fuzzer_accepted *accepted = &options->accepted[i];
        char conditions[2 * KNOWN_LINE_MAX];
        struct text t = text_begin(conditions, sizeof conditions);
        add_argument(a, "--accept=%s", accepted->pattern);
        if (accepted->conditions != nullptr) conditions_print(accepted->conditions, &t);
        if (t.length > 0) add_argument(a, "--when=%s", conditions);
        if (accepted->is_harmless) add_argument(a, "--harmless");
    }
}

static bool make_directory(char *path) {
    return store_make_directories(path) || os_fail("mkdir %s", path);
}

bool fuzzer_start(struct fuzzer *f, const struct fuzzer_options *options) {
    *f = (struct fuzzer){.totals_time = clock_seconds(),
                         .check = CHECK_COUNT,
                         .on_accepted = options->on_accepted,
                         .context = options->context};
    char path[PATH_MAX];
    if (!find_target(options->target, path)) return false;
    const char *prefix = options->corpus[0] == '-' ? "./" : ""; /* It must not look like a flag. */
    struct arguments a = {0};
    add_argument(&a, "%s", path);
    add_argument(&a, "%s%s/%s/", prefix, options->corpus, fuzzer_targets[options->target].corpus);
    add_argument(&a, "-artifact_prefix=%s%s/failing/", prefix, options->corpus);
    add_libfuzzer_options(&a, options);
    add_target_options(&a, options);
    /* Most of libFuzzer's start-up is page faults in its tables, and huge pages halve that time. */
    setenv("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1", false);
    /* The stack trace of a failure is not shown, because the replay locates a crash. */
    const char *own = getenv("UBSAN_OPTIONS");
    char *sanitizer;
    if (asprintf(&sanitizer, "symbolize=0:%s", own != nullptr ? own : "") < 0)
        exit_if_null(nullptr);
    struct subprocess_program program = {
        .arguments = (const char *const *)a.items, .variable = "UBSAN_OPTIONS", .value = sanitizer};
    int output = -1;
    bool is_started = make_directory(a.items[1]) && make_directory(strchr(a.items[2], '=') + 1) &&
                      subprocess_start_program(&f->process, program, &output);
    if (is_started) f->output = exit_if_null(fdopen(output, "r"));
    for (size_t i = 0; i < a.count; i++) free(a.items[i]);
    free((void *)a.items);
    free(sanitizer);
    return is_started;
}

/* ---- parsing ---- */

/* Returns the text after the marker, or nullptr. A node may have printed an unfinished line before it. */
static const char *after(const struct fuzzer *f, const char *marker) {
    const char *found = strstr(f->line, marker);
    return found != nullptr ? found + strlen(marker) : nullptr;
}

static void add_failure_line(struct fuzzer *f, const char *line) {
    size_t length = strlen(f->failure);
    if (length + strlen(line) + 2 <= sizeof f->failure)
        snprintf(f->failure + length, sizeof f->failure - length, "%s\n", line);
}

/* A violation is printed as "CHECK: message". */
static void read_check(struct fuzzer *f) {
    for (int i = 0; i < CHECK_COUNT; i++) {
        size_t length = strlen(check_table[i].name);
        if (strncmp(f->line, check_table[i].name, length) != 0 || f->line[length] != ':') continue;
        f->check = (enum check_id)i;
        f->failure[0] = 0;
        add_failure_line(f, f->line);
    }
}

static void read_totals(struct fuzzer *f, const char *text) {
    char *rest;
    f->totals.passed = strtoull(text, &rest, 10);
    f->totals.undecided = strtoull(rest, &rest, 10);
    f->totals.steps = strtoull(rest, &rest, 10);
    for (int i = 0; i < CASE_COUNT; i++) f->totals.cases.of[i] = strtoull(rest, &rest, 10);
    for (int i = 0; i < DECODED_TOTAL_COUNT; i++)
        f->totals.cases.decoded[i] = strtoull(rest, &rest, 10);
    f->totals_time = clock_seconds();
}

static void read_accepted(const struct fuzzer *f, const char *text, bool has_ended) {
    char *end;
    size_t index = strtoul(text, &end, 10);
    if (*end == ' ') f->on_accepted(f->context, index, end + 1, has_ended);
}

static void read_line(struct fuzzer *f) {
    const char *inputs = after(f, " corp: "), *totals = after(f, "raftsim-totals ");
    const char *accepted = after(f, "raftsim-accepted "), *harmless = after(f, "raftsim-harmless ");
    const char *saved = after(f, "raftsim-saved ");
    const char *finding = saved != nullptr ? saved : after(f, "Test unit written to ");
    const char *signature = after(f, "raftsim-signature "), *detail = after(f, "raftsim-detail ");
    if (signature != nullptr) snprintf(f->signature, sizeof f->signature, "%s", signature);
    if (detail != nullptr) add_failure_line(f, detail);
    if (inputs != nullptr && f->line[0] == '#') f->inputs = strtoull(inputs, nullptr, 10);
    if (totals != nullptr) read_totals(f, totals);
    if (accepted != nullptr && f->on_accepted != nullptr) read_accepted(f, accepted, true);
    if (harmless != nullptr && f->on_accepted != nullptr) read_accepted(f, harmless, false);
    if (finding != nullptr) snprintf(f->finding, sizeof f->finding, "%s", finding);
    f->has_continued = saved != nullptr;
    read_check(f);
}

/* A line that is too long is truncated. */
static void take_byte(struct fuzzer *f, char byte) {
    if (byte != '\n') {
        if (f->length + 1 < sizeof f->line) f->line[f->length++] = byte;
    } else if (f->length > 0) {
        f->line[f->length] = 0;
        read_line(f);
        f->length = 0;
    }
}

/* The limit keeps a node that prints without pause from blocking the caller; it is above the capacity of
 * a pipe. */
static void read_output(struct fuzzer *f) {
    constexpr int BYTES_MAX = 2 << 20;
    clearerr(f->output);
    for (int i = 0, byte; i < BYTES_MAX && !f->has_continued && (byte = getc(f->output)) != EOF;
         i++)
        take_byte(f, (char)byte);
}

static void forget_finding(struct fuzzer *f) {
    f->has_continued = false;
    f->check = CHECK_COUNT;
    f->finding[0] = f->signature[0] = f->failure[0] = 0;
}

bool fuzzer_poll(struct fuzzer *f) {
    if (f->output == nullptr) return false;
    if (f->has_continued) forget_finding(f);
    if (f->process.state == SUBPROCESS_RUNNING) subprocess_poll(&f->process);
    read_output(f);
    if (f->has_continued || f->process.state == SUBPROCESS_RUNNING) return true;
    fclose(f->output);
    f->output = nullptr;
    return false;
}

void fuzzer_stop(struct fuzzer *f) {
    if (f->process.state == SUBPROCESS_RUNNING) subprocess_kill(&f->process);
}
