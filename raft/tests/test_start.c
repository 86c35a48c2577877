/* test_start.c - raft_init() is a symbol of the library, and rejects what no node can have stored. */
#include <criterion/criterion.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "raft.h"

/* A binding in another language declares the function itself, and sees no macro. */
extern void bound_init(struct raft *, const struct raft_config *, const struct raft_durable *,
                       struct raft_effects *) __asm__("raft_init");

static const struct raft_config config = {
    .self = 1, .batch_max = 1, .patience = 1, .window = 1, .chunk_max = 1};
static const uint64_t LATE_INDEX = (uint64_t)1 << 46;
static struct raft raft;
static struct raft_effects effects;

static bool starts(const struct raft_config *c, const struct raft_durable *durable) {
    pid_t child = fork();
    cr_assert_geq(child, 0);
    if (child == 0) {
        setrlimit(RLIMIT_CORE, &(struct rlimit){0});
        close(STDERR_FILENO);
        raft_init(&raft, c, durable, &effects);
        _exit(0);
    }
    int status = 0;
    cr_assert_eq(waitpid(child, &status, 0), child);
    cr_assert(status == 0 || (WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT));
    return status == 0;
}

Test(start, raft_init_is_a_symbol) {
    bound_init(&raft, &config, &(struct raft_durable){.term = 7, .vote = 2}, &effects);
    cr_assert(raft.term == 7 && raft.vote == 2 && effects.timer == RAFT_TIMER_ELECTION);
}

/* Goal: a node recovers only since a term that it has reached, and only after a corruption. */
Test(start, impossible_recovery_is_rejected) {
    cr_assert(!starts(&config, &(struct raft_durable){.term = 7, .recovering = 8, .damages = 1}));
    cr_assert(!starts(&config, &(struct raft_durable){.term = 7, .recovering = 7}));
}

/* Goal: unusual values that a node can have stored are accepted. */
Test(start, legal_values_are_accepted) {
    struct raft_snapshot late = {.index = LATE_INDEX, .term = 7, .size = 1};
    cr_assert(starts(&config, &(struct raft_durable){0}));
    cr_assert(starts(&config, &(struct raft_durable){.term = 7, .recovering = 7, .damages = 3}));
    cr_assert(starts(&config, &(struct raft_durable){.applied = 1000000}));
    cr_assert(
        starts(&config, &(struct raft_durable){.snapshot = &late, .applied = LATE_INDEX + 9}));
    cr_assert(starts(&config, &(struct raft_durable){.is_damaged = true, .applied = LATE_INDEX}));
}
