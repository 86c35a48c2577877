/* run_file.h - opens a saved run, a fuzz input or a scenario, with the options applied to it. */
#ifndef RUN_FILE_H
#define RUN_FILE_H

#include "common_options.h"
#include "run/seed/saved_run.h"
#include "search/campaign/verdict.h"
#include "search/shrink/shrink_driver.h"

struct run_file {
    struct shrink_input run; /* Borrows from the fields below, so the struct must not move. */
    struct saved_run saved_run;
    struct scenario scenario; /* The file, or the actions of a run that another build saved. */
    bool is_scenario;         /* The file is a scenario. */
    bool is_relaxed;          /* Its run ignores more than it did when it was saved. */
};

/* Returns false, after printing why, if the file is unreadable or its node is unknown. */
[[nodiscard]] bool run_file_open(struct run_file *file, const struct common_options *o,
                                 const char *path);
void run_file_close(struct run_file *file);

/* Makes the run ignore the signatures of --ignore, and its harmless findings. */
void run_file_relax(struct run_file *file, const struct common_options *o);
/* False if the file is about its first failure, even if that is an early warning. */
bool run_file_may_continue(const struct run_file *file);
/* Relaxes the run, and lets it pass its early warnings if `replay` would report a failure after them. */
void run_file_find_end(struct run_file *file, const struct common_options *o);

/* Sets up the run of a fuzz input again, with a record or nullptr. Returns nullptr, or why it is invalid. */
const char *run_file_draw_input(const struct run_file *file, struct choice_list *record,
                                struct cluster_config *config, struct choices *choices);

/* Sets up a run of a scenario that was loaded from `path`. Returns false as above. */
[[nodiscard]] bool run_file_use_scenario(const struct common_options *o, const char *path,
                                         const struct scenario *scenario, struct shrink_input *run);

/* Records the run as a scenario in the file of --export. Returns false after printing why. */
[[nodiscard]] bool run_file_export(const struct common_options *o, struct shrink_input run,
                                   struct verdict *v);

#endif
