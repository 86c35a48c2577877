/* counted.h - notes in the file `log` each execution, and each one that lasts for 200 election
 * timeouts: screening ends a stall sooner, and its limit is later.
 *
 * $BUG makes the node panic, or start no election for $DEAF timeouts. With `wait`, the repetition
 * of the first panic lasts until 40 runs have begun. With `once`, only the first execution stalls,
 * and with `seeded`, no scenario does. */
#include <raftsim/sdk.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is(const char *bug) { return strcmp(getenv("BUG"), bug) == 0; }

static bool is_long, is_spared;

static void note(const char *word) {
    FILE *log = fopen("log", "a");
    fprintf(log, "%s\n", word);
    fclose(log);
}

static long count_runs(void) {
    struct stat status;
    return stat("log", &status) == 0 ? status.st_size / 4 : 0;
}

/* The log has the worker, the repetition and the command with their ends, a replay, a dry run and a
 * recording. */
static bool is_seeded(long run) { return run < 9 && run != 6; }

static void begin(struct host *host, const struct host_config *config) {
    char name[32];
    if (config->id != 1 || host->now_us != 0) return;
    is_long = false;
    is_spared = (is("once") && count_runs() > 0) || (is("seeded") && !is_seeded(count_runs()));
    note("run");
    sprintf(name, "seed-%llu", (unsigned long long)config->seed);
    if (is("wait") && mkdir(name, 0700) != 0)
        while (count_runs() < 40) usleep(1000);
    if (is("panic") || is("wait")) host->panic(host, "wrong", "a bug");
}

static bool is_deaf(struct host *host, const struct host_config *config) {
    const uint64_t timeouts = host->now_us / config->election_max_us;
    if (timeouts >= 200 && !is_long) note("end");
    is_long |= timeouts >= 200;
    return !is_spared && timeouts < strtoull(getenv("DEAF"), NULL, 10);
}
