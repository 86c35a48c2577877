/* fuzz_trial.c - starts, polls and stops the fuzzers of a trial. */
#include "fuzz_trial.h"

#include "search/fuzzing/near_corpus.h"
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>

static bool make_directory(char directory[PATH_MAX]) {
    const char *parent = getenv("TMPDIR") != nullptr ? getenv("TMPDIR") : "/tmp";
    snprintf(directory, PATH_MAX, "%s/raftsim-XXXXXX", parent);
    if (mkdtemp(directory) != nullptr) return true;
    directory[0] = 0;
    return os_fail("mkdtemp in %s", parent);
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
    (void)status, (void)type, (void)place;
    return remove(path);
}

static bool start_target(struct fuzz_trial *t, enum fuzzer_target target) {
    t->options.target = target;
    if (target == FUZZER_ACTIONS && !near_corpus_add_bundled(t->directory, t->options.campaign))
        return false;
    return fuzzer_start(&t->fuzzers[target], &t->options);
}

bool fuzz_trial_start(struct fuzz_trial *t, const struct campaign *campaign, uint32_t seed) {
    *t = (struct fuzz_trial){
        .options = {
            .campaign = campaign, .corpus = t->directory, .other_fuzzers = 1, .seed = seed}};
    return make_directory(t->directory) && start_target(t, FUZZER_PLANS);
}

bool fuzz_trial_poll(struct fuzz_trial *t) {
    bool is_running = true;
    if (t->options.target == FUZZER_PLANS && t->cpu_seconds > FUZZER_HEAD_START_SECONDS &&
        !start_target(t, FUZZER_ACTIONS))
        return false;
    t->cpu_seconds = 0;
    for (int i = 0; i <= (int)t->options.target; i++) {
        const struct fuzzer *f = &t->fuzzers[i];
        is_running &= fuzzer_poll(&t->fuzzers[i]);
        t->cpu_seconds += subprocess_cpu_seconds(&f->process);
        if (f->finding[0] != 0) t->finder = f;
    }
    return is_running;
}

void fuzz_trial_stop(struct fuzz_trial *t) {
    constexpr int OPEN_DIRECTORIES_MAX = 8;
    if (t->directory[0] == 0) return;
    for (int i = 0; i < FUZZER_TARGETS; i++) {
        fuzzer_stop(&t->fuzzers[i]);
        fuzzer_poll(&t->fuzzers[i]);
    }
    nftw(t->directory, remove_entry, OPEN_DIRECTORIES_MAX, FTW_DEPTH | FTW_PHYS);
    t->directory[0] = 0;
}
