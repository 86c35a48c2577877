/* slow.h - makes one seed slow or wrong. A seed is recognised by the config.seed of n1, which the
 * node prints if $LOG is set.
 *
 * From its run number $FROM on, the seed $SLOW takes endless slow steps or, with $HANGS, one that
 * never returns. The seed $WRONG panics. */
#include <inttypes.h>
#include <raftsim/sdk.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is(const char *name, uint64_t key) {
    return getenv(name) && strtoull(getenv(name), NULL, 10) == key;
}

static bool is_spared(void) {
    char name[32];
    for (int run = 1; getenv("FROM") && run < atoi(getenv("FROM")); run++)
        if (sprintf(name, "run-%d", run) > 0 && mkdir(name, 0700) == 0) return true;
    return false;
}

static bool is_slow;

static bool crawls(struct host *host) {
    if (is_slow && usleep(100) == 0) host->set_timer(host, 0, 1);
    return is_slow;
}

static void misbehave(struct host *host, const struct host_config *config) {
    const uint64_t key = config->seed;
    if (config->id != 1) return;
    if (getenv("LOG")) fprintf(stderr, "key %" PRIu64 "\n", key);
    if (is("SLOW", key) && !is_spared()) {
        is_slow = true;
        for (mkdir("asleep", 0700); getenv("HANGS");) pause();
    }
    if (is("WRONG", key)) host->panic(host, "wrong", "the wrong seed");
}
