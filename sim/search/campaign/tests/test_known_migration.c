/* test_known_migration.c - an entry accepts the signatures that were renamed or split from its own, and no others. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "search/campaign/known.h"

static struct known_list load(const char *pattern, const char *clause) {
    char path[] = "/tmp/raftsim-known-XXXXXX", cause[1000];
    struct text error = text_begin(cause, sizeof cause);
    struct known_list list;
    const int fd = mkstemp(path);
    cr_assert(fd >= 0);
    dprintf(fd, "%s | a bug | %s\n", pattern, clause);
    close(fd);
    const bool is_loaded = known_load(&list, path, &error);
    unlink(path);
    cr_assert(is_loaded, "%s", cause);
    list.path = nullptr;
    return list;
}

#define MATCH "match-truth/match-not-durable"
#define CRASH "panic/panicked/SIGSEGV-in-"
#define TRANSFER "transfer/unexpected-election"

Test(known_migration, a_former_pattern_accepts_its_successors) {
    static const struct {
        const char *pattern, *accepted, *refused;
    } rows[] = {
        {"panic/panicked/too-many-threads", "panic/panicked/deadlock-behind-a-lock/in-f",
         "panic/panicked/deadlock"},
        {"panic/*/too-many-*", "panic/panicked/deadlock-behind-a-lock", "panic/panicked/livelock"},
        {"panic/panicked/server:-the-stored-*", "state-machine-safety/stored-value-changed",
         "state-machine-safety/stored-value-corrupt"},
        {"panic/panicked/server:-two-values-have-one-position",
         "state-machine-safety/two-values-at-position", "election-safety/two-leaders"},
        {"panic/panicked/server:-a-value-is-corrupt", "state-machine-safety/stored-value-corrupt",
         "linearizable-reads/shown-value-missing"},
        {"panic/panicked/server:-a-linearizable-read-lacks-a-value",
         "linearizable-reads/shown-value-missing", "key-value/client-assertion"},
        {"panic/*", "key-value/client-assertion", "election-safety/two-leaders"},
        {"panic/panicked/server:*", "election-safety/two-leaders@double-vote",
         "election-safety/too-few-votes"},
        {"progress/*/replication", "progress/not-applied/replies", "progress/not-applied/clients"},
        {"progress/not-applied/clients", "progress/not-applied/replies@no-watch",
         "progress/not-converged/replies"},
        {"progress/*/election", "progress/no-leader/election", "progress/not-applied/replies"},
        {MATCH "@deleted", MATCH "@starts-at-commit", MATCH "@never-stored"},
        {MATCH "@starts-at-commit", MATCH "@starts-at-commit", MATCH "@deleted"},
        {"transfer/*@before-*", TRANSFER "@other-successor", TRANSFER "@after-target-election"},
        {TRANSFER "@after-target-election", TRANSFER "@after-target-election",
         TRANSFER "@other-successor"},
        {CRASH "a::Log", CRASH "a::Log", CRASH "a::Log::append"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct known_list list = load(rows[i].pattern, "");
        cr_expect(known_has_signature(&list, rows[i].accepted), "%s", rows[i].pattern);
        cr_expect(!known_has_signature(&list, rows[i].refused), "%s", rows[i].pattern);
        known_free(&list);
    }
}

Test(known_migration, settings_have_their_present_names) {
    struct known_list list =
        load("hung", "when dice=7 | rate 1/2 --set dices=1 --set dice=7 --set beyond-promise=on");
    cr_expect_eq(list.entries[0].conditions.items[0].field, config_find("node-seed"));
    cr_expect_str_eq(list.entries[0].rate.options,
                     "--set dices=1 --set node-seed=7 --set excess-corruption=on");
    known_free(&list);
}
