/* test_start.c - raft_init() is a symbol of the library, and rejects what no node can have stored. */
#include <criterion/criterion.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "raft.h"

/* A binding in another language declares the function itself, and sees no macro. */
extern void bound_init(struct raft *, const struct raft_config *, const struct raft_durable *,
                       struct raft_effects *) __asm__("raft_init");

static const struct raft_config config = {
    .self = 1, .batch_max = 1, .patience = 1, .window = 1, .chunk_max = 1};
static const uint64_t ADDRESS = 0x55d0c0de1000;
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

/* Goal: garbage in any one of the fields that f9b74b4 did not have stops the start. */
Test(start, garbage_is_rejected) {
    struct raft_durable durable = {.term = 7};
    memset(&durable.is_damaged, 0xaa, sizeof durable.is_damaged);
    cr_assert(!starts(&config, &durable));
    cr_assert(!starts(&config, &(struct raft_durable){.term = 7, .recovering = 8, .damages = 1}));
    cr_assert(!starts(&config, &(struct raft_durable){.term = 7, .recovering = 7}));
    cr_assert(!starts(&config, &(struct raft_durable){.term = 7, .damages = ADDRESS}));
    cr_assert(!starts(&config, &(struct raft_durable){.term = 7, .applied = ADDRESS}));
    struct raft_config unset = config;
    unset.election_us = ADDRESS;
    cr_assert(!starts(&unset, &(struct raft_durable){.term = 7}));
}

/* Goal: unusual values that a node can have stored are accepted. */
Test(start, legal_values_are_accepted) {
    struct raft_snapshot late = {.index = ADDRESS, .term = 7, .size = 1};
    cr_assert(starts(&config, &(struct raft_durable){0}));
    cr_assert(starts(&config, &(struct raft_durable){.term = 7, .recovering = 7, .damages = 3}));
    cr_assert(starts(&config, &(struct raft_durable){.applied = 1000000}));
    cr_assert(starts(&config, &(struct raft_durable){.snapshot = &late, .applied = ADDRESS + 9}));
    cr_assert(starts(&config, &(struct raft_durable){.is_damaged = true, .applied = ADDRESS}));
}
