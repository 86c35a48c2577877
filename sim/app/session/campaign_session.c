/* campaign_session.c - prints the summary of a campaign, and saves its record. */
#include "campaign_session.h"

#include "app/output/report/campaign_record.h"
#include "app/output/results.h"
#include "app/output/summary_output.h"
#include "base/os/path.h"
#include "base/os/warning.h"

/* A campaign that has saved nothing creates no directory. The run of one seed usually reproduces a
 * finding of the recorded campaign, and so leaves that record alone. */
static bool save_record(const struct common_options *o, const struct summary *s,
                        struct verdict *v) {
    struct store_error error;
    if (o->campaign.first == o->campaign.last || !path_is_directory(o->out_dir)) return false;
    if (campaign_record_save(o->out_dir, s, s->groups, v, &error)) return true;
    warning_print("output", "--out: %s", error.text);
    verdict_conclude(v, o->warnings_are_errors);
    return false;
}

static void print_overview_command(const struct common_options *o) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    text_add_quoted(&t, o->program);
    text_add(&t, " report ");
    text_add_quoted(&t, o->out_dir);
    output_unbroken(stdout, "for an overview in HTML: ", command);
}

static void print_summary(const struct common_options *o, const struct summary *s,
                          struct verdict *v) {
    uint64_t findings = 0;
    for (size_t i = 0; i < s->groups->count; i++) findings += s->groups->rows[i].findings;
    const bool has_several =
        findings > 1 && o->format == OUTPUT_TEXT; /* They often are a few bugs. */
    if (has_several && s->differential == nullptr) {
        summary_print_groups(s->groups);
        if (findings > s->groups->count) puts("only the first finding of each signature is shown");
    }
    if (save_record(o, s, v) && has_several && !o->is_quiet) print_overview_command(o);
    /* If the first seed already has an invalid setting, the error is all there is to print. */
    struct common_options shown = *o;
    shown.is_quiet |= s->result->has_invalid_seed && s->result->tally.runs == 0;
    summary_print(s, v, &shown);
}

enum exit_code campaign_session_run(const struct common_options *o, struct campaign_options own,
                                    struct verdict *verdict) {
    /* With 2>&1, the workers' nodes write to the same file. A record that fits the buffer is
     * written by one system call, so that their output cannot land inside it. */
    static char buffer[1 << 20];
    if (o->format == OUTPUT_JSON) setvbuf(stdout, buffer, _IOFBF, sizeof buffer);
    results_begin(o, "seeds");
    own.printer = &results_of_seeds;
    own.print_summary = print_summary;
    return seed_campaign_run(*o, &own, verdict);
}
