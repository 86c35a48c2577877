/* near_export.c - if the node ends the process, a second run stops just before the fatal statement. */
#include "near_export.h"

#include <errno.h>
#include <string.h>

#include "base/os/exit_code.h"
#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"
#include "near_play.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_print.h"
#include "search/campaign/supervisor.h"

struct shared {
    struct subprocess_progress progress;
    const struct campaign *campaign;
    struct near_run run;
    struct near_result result;
    struct near_export out;
    char text[SCENARIO_FILE_MAX];
};

static void run_in_child(void *context) {
    struct shared *s = context;
    static struct simulator simulator;
    static struct text changes;
    changes = text_begin(s->out.changes, sizeof s->out.changes);
    supervisor_simulator_new(&simulator, s->campaign->impl, s->campaign->enabled, nullptr);
    s->run.simulator = &simulator;
    s->run.changes = &changes;
    s->run.is_editing = false;
    near_play(&s->run);
    text_mark_cut(&changes, "...\n");
    FILE *out = exit_if_null(fmemopen(s->text, sizeof s->text - 1, "w"));
    scenario_print(&s->run.start->scenario, out);
    fclose(out);
}

/* A node that is not deterministic may die sooner in the next run. */
static bool run_until_written(struct shared *s) {
    for (;;) {
        struct subprocess child = {.work = run_in_child,
                                   .context = s,
                                   .progress = &s->progress,
                                   .hang_seconds = CAMPAIGN_HANG_SECONDS,
                                   .is_quiet = true};
        if (supervisor_start(&child)) subprocess_supervise(&child);
        if (child.state == SUBPROCESS_FAILED || interrupt_signal) return false;
        s->out.is_ruled_out |= s->result.play.broken != 0;
        if (child.state == SUBPROCESS_DONE) return true;
        errno = ECANCELED;
        if (s->run.written_max == s->result.written) return os_fail("writing its scenario");
        s->run.written_max = s->result.written;
    }
}

bool near_export(struct near_start *start, const struct near_edits *edits,
                 const struct campaign *campaign, const struct ignored *ignored,
                 struct near_export *out) {
    struct shared *s = shared_memory_new(sizeof *s);
    if (s == nullptr) return false;
    s->campaign = campaign;
    s->run.start = start;
    s->run.edits = edits;
    s->run.ignored = ignored;
    s->run.result = &s->result;
    const bool is_done = run_until_written(s);
    *out = s->out;
    if (is_done) out->text = exit_if_null(strdup(s->text));
    shared_memory_free(s, sizeof *s);
    return is_done;
}
