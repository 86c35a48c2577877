/* hosted_probe.c - the copy gets its own files, which have no planned faults. */
#include "hosted_probe.h"

#include <stdio.h>
#include <string.h>

#include "cluster/world/node_options.h"
#include "cluster/world/wipe.h"
#include "hosted_options.h"

static void note_failure(struct probe *out, const char *kind, const char *reason) {
    const char *end = strchr(reason, '\n');
    snprintf(out->backtrace, sizeof out->backtrace, "%s", end != nullptr ? end + 1 : "");
    out->view = (struct node_view){0};
    out->has_failed = true;
    out->state_file = nullptr;
    snprintf(out->kind, sizeof out->kind, "%s", kind);
    snprintf(out->reason, sizeof out->reason, "%.*s", (int)strcspn(reason, "\n"), reason);
}

static void note_breach(struct probe *out, node_id id, const struct contract_breach *breach) {
    const struct violation_fields fields = breach_fields(breach, id);
    note_failure(out, "contract", violation_make(breach->rule, 0, &fields).text);
    if (breach->rule == MESSAGE_HOST_TEMPORARY_STATE) out->state_file = breach->field;
}

/* The calls of the copy are never carried out. */
static void read_report(struct instance *in, struct probe *out) {
    for (uint32_t i = 0; i < in->calls.count; i++)
        if (in->calls.items[i].type == CALL_EXIT) out->has_exited = true;
    if (instance_report(in)) return;
    const struct call *last = &in->calls.items[in->calls.count - 1];
    out->is_too_long = last->type == CALL_BREACH && last->u.breach.rule == MESSAGE_LOG_TOO_LONG;
    if (last->type == CALL_BREACH) note_breach(out, (node_id)in->config.id, &last->u.breach);
    else
        note_failure(out, calls_text(&in->calls, last->u.text.kind_at),
                     calls_text(&in->calls, last->u.text.at));
}

void hosted_probe_start(const struct cluster *c, node_id id, enum probe_disk disk,
                        struct probe *out) {
    struct instance *in = hosted_instance(c, 0);
    const struct node_config options = node_options(c, id);
    if (disk == PROBE_EMPTY) instance_wipe(in);
    else files_copy(in->calls.files, hosted_instance(c, id)->calls.files, disk == PROBE_DURABLE);
    hosted_options_set(c, &options, in);
    if (disk == PROBE_EMPTY) in->clock_us += wipe_clock_jump_us(c, id);
    in->config.is_probe = true;
    in->config.is_tracing = false;
    instance_start(in);
    read_report(in, out);
    if (!out->has_failed) out->view = in->status.view;
}
