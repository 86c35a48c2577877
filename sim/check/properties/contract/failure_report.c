/* failure_report.c - builds the findings about a node that stops. Most of them end the run. */
#include "failure_report.h"

#include <stdio.h>
#include <string.h>

#include "base/common/panic_text.h"
#include "base/common/text.h"
#include "check/describe/node_text.h"
#include "check/rules/evidence/history_cite.h"
#include "key_value/requests/kv_state.h"
#include "node/host/panic_limit.h"

void failure_report_breach(struct checks *k, const struct observation *o) {
    const struct contract_breach *b = &o->fact->u.breach;
    k->found.arguments = breach_fields(b, o->node);
    findings_report(&k->found, b->rule);
    history_cite_cause(k, o);
    k->found.undecided = sees(k, SEES_EFFECTS) ? "a node that breaks the contract of node.h"
                                               : "a node that breaks the contract of host.h";
}

/* The runtimes and the drivers of the lab and of servers report what they observe through panic(), too. The kind of a node's
 * own panic in C is its message. */
static bool is_verdict_of_runtime(const char *kind, const char *reason) {
    static const char *const prefixes[] = {"busy loop",
                                           "call blocks",
                                           "deadlock",
                                           "livelock",
                                           "message storm",
                                           "start blocks",
                                           "status blocks",
                                           "unelected leader",
                                           "service.apply: applyCh",
                                           "service.apply: Start returned",
                                           "service.install: applyCh",
                                           "service.start: the persister",
                                           "server: "};
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++) {
        const size_t length = strlen(prefixes[i]);
        if (strncmp(kind, prefixes[i], length) == 0) return strncmp(reason, kind, length) != 0;
    }
    return false;
}

/* The Go package raftsim/server compares the reads of a driver with Write and Read, and reports a contradiction through
 * panic(). Any other kind is a real panic. */
static enum message_id message_of_kind(const char *kind) {
    static const struct {
        const char *kind;
        enum message_id message;
    } verdicts[] = {{"server: the stored values have changed", MESSAGE_VALUE_CHANGED},
                    {"server: two values have one position", MESSAGE_POSITION_SHARED},
                    {"server: a value is corrupt", MESSAGE_VALUE_CORRUPT},
                    {"server: a linearizable read lacks a value", MESSAGE_READ_LACKS_VALUE},
                    {KIND_CLIENT_ASSERTION, MESSAGE_KV_ASSERTION}};
    for (size_t i = 0; i < sizeof verdicts / sizeof verdicts[0]; i++)
        if (strcmp(verdicts[i].kind, kind) == 0) return verdicts[i].message;
    return MESSAGE_PANICKED;
}

/* A verdict about a server stops the run like a panic, and is reported as one if its own check is off. */
static enum message_id verdict_or_panic(const struct checks *k, enum message_id verdict) {
    return k->found.enabled & check_bit(message_table[verdict].check) ? verdict : MESSAGE_PANICKED;
}

void failure_report_named_leaders(struct checks *k, const struct observation *o,
                                  const struct leader_record *first) {
    const node_id second = o->cluster->processes[o->node].named.id;
    check_fail(&k->found, verdict_or_panic(k, MESSAGE_TWO_LEADERS), .node = second,
               .other = first->leader, .term = first->term,
               .kind = "server: two leaders in one term",
               .reason = "a server has named another leader", .is_observed = true);
    check_cite(&k->found, first->step, 0, "a server named n%u as its leader", first->leader);
    check_cite(&k->found, k->found.step, o->node, "n%u named n%u as its leader", o->node, second);
}

/* A store that has stalled may run out of some resource, which is then only a symptom. Returns 0 for a short outage. */
static uint64_t count_outage_timeouts(const struct cluster *c) {
    constexpr int TIMEOUTS_MIN = 20;
    const uint64_t count = (c->clock_us - c->kv->failing_since_us) / c->config.election_us_min;
    return c->kv->failing_since_us != 0 && count >= TIMEOUTS_MIN ? count : 0;
}

static void cite_notes(struct checks *k, const char *text) {
    for (const char *line = panic_text_next_line(text);; line = panic_text_next_line(line)) {
        const char *detail = panic_text_after(line, DETAIL_MARK);
        const char *note = detail != nullptr ? detail : panic_text_after(line, NOTE_MARK);
        if (note == nullptr) return;
        struct evidence *e = check_cite(&k->found, 0, 0, "%.*s", (int)strcspn(note, "\n"), note);
        if (e != nullptr) e->is_detail = detail != nullptr;
    }
}

void failure_report_panic(struct checks *k, const struct observation *o) {
    const char *text = o->fact->u.panic.text, *limit = panic_limit_reason(o->fact->u.panic.kind);
    if (limit != nullptr) {
        findings_reach_limit(&k->found, limit);
        return;
    }
    char reason[VIOLATION_TEXT_SIZE];
    snprintf(reason, sizeof reason, "%.*s", (int)strcspn(text, "\n"), text);
    const bool is_observed = is_verdict_of_runtime(o->fact->u.panic.kind, reason);
    const enum message_id message = message_of_kind(o->fact->u.panic.kind);
    check_fail(&k->found, verdict_or_panic(k, message), .node = o->node,
               .kind = o->fact->u.panic.kind,
               .repeats_kind = panic_repeats_kind(o->fact->u.panic.kind, reason), .reason = reason,
               .is_observed = is_observed, .count = count_outage_timeouts(k->cluster));
    history_cite_cause(k, o);
    if (o->fact->u.panic.is_in_status && !is_observed)
        check_cite(
            &k->found, k->cluster->steps, o->node,
            "n%u panicked within the adapter's status() or entry(), which --level 0 does not call",
            o->node);
    const struct history_event *crash = history_last_crash(k, o->node);
    bool is_starting = o->step->effects == nullptr || o->step->cause.step == 0;
    if (crash != nullptr && (is_starting || crash->lost_count > 0))
        history_cite_restart(k, o->node, 0);
    cite_notes(k, text);
    k->found.undecided = "a node that has panicked";
}

void failure_report_leak(struct checks *k, const struct observation *o, uint64_t commands) {
    const char *text = o->fact->u.panic.text;
    char reason[VIOLATION_TEXT_SIZE];
    snprintf(reason, sizeof reason, "%.*s", (int)strcspn(text, "\n"), text);
    check_fail(&k->found, MESSAGE_LEAK, .node = o->node, .count = commands,
               .kind = o->fact->u.panic.kind, .reason = reason);
    history_cite_cause(k, o);
}

void failure_report_exit(struct checks *k, const struct observation *o) {
    const uint64_t outside_step = k->nodes[o->node].outside_step;
    check_fail(&k->found, MESSAGE_NEEDLESS_EXIT, .node = o->node,
               .role = role_text(o->before->role), .term = o->before->term);
    if (outside_step != 0)
        check_cite(&k->found, outside_step, o->node,
                   "a leader's configuration lacked n%u for the last time", o->node);
    history_cite_cause(k, o);
}

void failure_report_unusable_files(struct checks *k, const struct observation *o) {
    check_fail(&k->found, MESSAGE_FILES_UNUSABLE, .node = o->node, .reason = o->fact->u.text);
    history_cite_crash(k, o->node, 0);
    k->found.undecided = "a node that cannot use its files";
}

void failure_report_probe(struct checks *k, node_id id, const struct probe *p) {
    if (p->state_file != nullptr) {
        check_fail(&k->found, MESSAGE_HOST_TEMPORARY_STATE, .node = id, .field = p->state_file);
        return;
    }
    check_fail(&k->found, MESSAGE_PROBE_PANICKED, .node = id, .kind = p->kind, .reason = p->reason,
               .repeats_kind = panic_repeats_kind(p->kind, p->reason));
    char losses[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(losses, sizeof losses);
    probe_add_losses(&t, k->cluster, id);
    if (t.length > 0) check_cite(&k->found, 0, id, "a power loss of n%u would lose %s", id, losses);
    else if (!node_requires(k->cluster->impl, HOST_NO_POWER_LOSS))
        check_cite(&k->found, 0, id, "n%u has synced all that it has written", id);
    const struct history_event *crash = history_last_crash(k, id);
    if (crash != nullptr && crash->lost_count > 0) history_cite(k, id, crash);
}
