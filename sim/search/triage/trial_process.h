/* trial_process.h - runs the trials of a diagnosis (divergence.h) as commands.
 *
 * A forked child has the addresses and the initialised libraries of its parent, so it cannot show what
 * a user's next command will do. Each trial therefore executes raftsim with the command line that
 * would be printed. An environment variable makes that process run its seed, and only write the result
 * to memory that it shares with its parent. */
#ifndef TRIAL_PROCESS_H
#define TRIAL_PROCESS_H

#include "nondeterminism.h"
#include "run/seed/run.h"

/* ---- in the parent ---- */

/* The findings of a command mostly have one cause, and each diagnosis may take minutes. */
constexpr int TRIAL_DIAGNOSES_MAX = 3;

struct trial_subject {
    const struct node_impl *impl;
    const char *program; /* As it was typed. */
    const struct divergence *divergence;
    const struct seed_list *earlier; /* The seeds that the process of the failed run had run. */
    double seconds_so_far;           /* The time that it has taken to get the finding. */
    bool has_trials;                 /* Otherwise the command is only written. */
    /* Adds the command that runs the seed after those ones. */
    void (*add_command)(const void *context, const char *program, const struct seed_list *after,
                        struct text *out);
    const void *context;
};

void trial_process_diagnose(const struct trial_subject *subject, struct nondeterminism *out);
/* Runs the seed once, after `earlier`. Returns true, and its end, if it passes on the same build. */
bool trial_process_passes(const struct trial_subject *subject, struct run_end *out);

/* ---- in the trial ---- */

struct trial_memory {
    bool is_done;    /* Set last. */
    char build[256]; /* Of a campaign's node, which the user may have built again meanwhile. */
    struct trial_result result;
    struct run_watch
        watch; /* The first trial records its digests, and the others compare theirs. */
};

/* Returns nullptr unless this process is a trial. Call it once. */
struct trial_memory *trial_process_memory(void);

#endif
