/* signature.h - the failure that the shrinker must preserve. */
#ifndef SIGNATURE_H
#define SIGNATURE_H

#include "base/os/crash.h"
#include "run/scenario/kept/kept_test.h"
#include "run/seed/run.h"
#include "search/campaign/outcome.h"

struct known_list;
struct scenario;

struct signature {
    bool is_found;
    int signal_number;   /* The signal that killed a node, or 0. */
    struct crash crash;  /* Where that node crashed. */
    enum check_id check; /* The check that failed, if no node crashed. */
    char name[160];      /* The signature of that violation (violation_add_signature). */
    uint32_t waits;      /* For a stall, describe_waits(). */
    char sentence[VIOLATION_TEXT_SIZE]; /* The title of the shrunk scenario; never compared. */
    struct violation violation;         /* For its evidence; empty if a node crashed. */
    struct circumstances circumstances;
    uint64_t step;
    struct passed_warnings warnings; /* Those that its run has continued past. */
    /* Unless it is HARM_NONE, every failure that is as grave, and follows the warning `after`, matches this one. */
    enum harm least_harm;
    enum message_id after;
    /* No failure that one of these entries accepts matches this one. Borrowed; may be nullptr. */
    const struct known_list *known;
};

/* Returns the failure, if any, of the run that has just ended in the simulator. `signal_number` and
 * `crash` come from crash_trap_play(). */
struct signature signature_of(const struct simulator *s, const struct violation *violation,
                              int signal_number, const struct crash *crash);
/* `place` and `warnings` may be nullptr. */
struct signature signature_of_death(int signal_number, const struct crash *crash,
                                    const struct cluster_place *place,
                                    const struct passed_warnings *warnings);
enum harm signature_harm(const struct signature *f);

/* Returns the text of the scenario as a kept test for the failure, to be freed, or nullptr (kept_test.h). */
char *signature_write_test(const struct signature *f, const struct passed_warnings *warnings,
                           const struct kept_origin *origin, const struct scenario *s);
/* True if an entry of the list, which may be nullptr, accepts the failure, or would have ended its run at a warning. */
bool signature_is_known(const struct signature *f, const struct known_list *known);
/* True if the texts of commands may matter to the failure: the user has chosen a state machine, or
 * the default one has failed a check. */
bool signature_involves_machine(const struct signature *f, const struct node_impl *impl);
/* True if `a` has the signature of `b`. Three further conditions keep one bug from shrinking into
 * another one with the same signature: a crash keeps its position within the site, a stall `a` waits
 * for nothing that `b` did not wait for, and `a` is not among the known findings of `b`.  */
bool signature_matches(const struct signature *a, const struct signature *b);
/* Calls crash_trap_play() for a trial that is expected to end in that way. */
int signature_trap(const struct signature *expected, struct simulator *s,
                   void (*work)(void *context), void *context, unsigned seconds,
                   struct crash *crash);

#endif
