/* flaky.h - makes the C template nondeterministic in the way that the environment variable FLAKY
 * names. The tests call misbehave() whenever a node starts. */
#include <raftsim/sdk.h>

#include <assert.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static bool is_flaky(const char *way) {
    return getenv("FLAKY") != NULL && strcmp(getenv("FLAKY"), way) == 0;
}

/* A run is recognised by the config.seed of n1. */
static bool is_run(const char *variable, uint64_t key) {
    return getenv(variable) != NULL && strtoull(getenv(variable), NULL, 10) == key;
}

/* Stands for the process id, but is the same in every execution of the test. */
static int process_number(void) {
    static int number;
    for (int next = 1; number == 0; next++) {
        char name[32];
        snprintf(name, sizeof name, "process-%d", next);
        if (mkdir(name, 0700) == 0) number = next;
    }
    return number;
}

/* Stands for the contents of the heap, which all children of one command inherit. */
static bool has_seed_range;
__attribute__((constructor)) static void read_command(int argc, char **argv) {
    for (int i = 0; i < argc; i++) has_seed_range |= strcmp(argv[i], "--seeds") == 0;
}

static void misbehave(struct host *host, const struct host_config *config) {
    static int runs;
    static bool is_poisoned;
    static uint64_t last_key;
    const uint64_t key = config->seed;
    if (is_flaky("command-stall") && has_seed_range) host->exit(host);
    if (config->id != 1 || host->now_us > 0) return;
    if (is_flaky("keys")) fprintf(stderr, "key %" PRIu64 "\n", key);
    runs++;
    bool fails = false;
    if (is_flaky("count")) fails = runs > 5;
    if (is_flaky("poison")) fails = is_poisoned && is_run("VICTIM", key);
    if (is_flaky("process")) fails = process_number() % 2 == 1;
    if (is_flaky("command")) fails = has_seed_range;
    if (is_flaky("command-crash")) assert(!has_seed_range);
    if (is_flaky("once")) fails = mkdir("failed", 0700) == 0;
    if (is_flaky("untraced")) fails = !config->is_tracing;
    if (is_flaky("twice")) fails = key == last_key;
    if (is_flaky("crash")) assert(runs <= 2);
    if (is_flaky("crash-twice")) assert(key != last_key);
    if (is_flaky("memory") && runs == 1 && is_run("VICTIM", key)) raise(SIGSEGV);
    if (is_flaky("memory")) fails = is_run("VICTIM", key);
    if (is_flaky("timer")) host->set_timer(host, 0, (uint64_t)runs);
    if (is_flaky("other") && runs == 1) host->panic(host, "first", "the first run");
    if (is_flaky("other")) fails = runs > 1;
    is_poisoned |= is_run("POISON", key);
    last_key = key;
    if (fails) host->panic(host, "stale", "the pool is exhausted\nat take_buffer\nat start");
}
