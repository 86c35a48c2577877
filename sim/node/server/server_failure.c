#include "server_failure.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/common/limit.h"
#include "base/common/panic_text.h"
#include "base/os/subprocess.h"
#include "node/host/calls.h"
#include "node/host/panic_limit.h"
#include "server_launch.h"
#include "thread_dump.h"

static uint64_t moment_ago(const struct server_node *n) {
    return n->host->now_us > MOMENT_US ? n->host->now_us - MOMENT_US : 0;
}

/* A fault of the description would end every seed, so it ends the command instead. */
[[noreturn]] static void end_command(const struct server_node *n, const struct program *p,
                                     const char *headline) {
    char withheld[WITHHELD_TEXT_SIZE];
    struct text t = text_begin(withheld, sizeof withheld);
    server_withheld_add_recent(&p->withheld, moment_ago(n), "\n", &t);
    if (server_output_is_complete)
        server_withheld_add_earlier(&p->withheld, moment_ago(n), "\n", &t);
    subprocess_set_quiet(false);
    server_output_print_start(&p->output, stderr);
    if (t.length > 0) fprintf(stderr, "%s\n", withheld + 1);
    if (limit_noted()[0] != 0) fprintf(stderr, "raftsim: " LIMIT_WORDS "%s\n", limit_noted());
    os_fail("on n%u, %s", n->config.id, headline);
    os_error.number = OS_ERROR_DESCRIPTION;
    subprocess_fail();
}

void server_fail(struct server_node *n, struct program *p, enum blame blame, const char *kind,
                 const char *reason) {
    char report[(PRINTED_LINES_SHOWN + 2) * PRINTED_LINE_SIZE + WITHHELD_TEXT_SIZE], limit[400];
    struct text t = text_begin(report, sizeof report);
    text_add(&t, "the %s ", launch_role_name(p->role));
    text_add_printable(&t, reason);
    n->has_ended = true;
    if (blame == BLAME_DESCRIPTION && server_description_is_trusted) blame = BLAME_SIMULATOR;
    if (blame == BLAME_DESCRIPTION) end_command(n, p, report);
    if (blame == BLAME_SIMULATOR) {
        server_withheld_add_all(&p->withheld, "; ", &t);
    } else {
        server_withheld_add_recent(&p->withheld, moment_ago(n), "\n" NOTE_MARK, &t);
        server_withheld_add_earlier(&p->withheld, moment_ago(n), "\n" DETAIL_MARK, &t);
    }
    if (!n->client.has_succeeded)
        text_add(&t, "\n" NOTE_MARK "n%u had served no request since its start", n->config.id);
    server_output_add_lines(&p->output, reason, &t);
    snprintf(limit, sizeof limit, PANIC_NOT_SIMULATED "%.*s", (int)strcspn(report, "\n"), report);
    n->host->panic(n->host, blame == BLAME_SERVER ? kind : limit, report);
}

enum blame server_blame_for_exit(const struct server_node *n, const struct program *p) {
    const bool has_never_worked = n->is_new && !n->client.has_succeeded;
    if (p->role != LINK_SERVER) return has_never_worked ? BLAME_DESCRIPTION : BLAME_SIMULATOR;
    return has_never_worked && n->host->now_us < n->config.election_min_us ? BLAME_DESCRIPTION
                                                                           : BLAME_SERVER;
}

void server_report_exit(struct server_node *n, struct program *p, const struct link_call *call) {
    const bool is_exit = call->operation == LINK_EXIT;
    const bool is_explained = (is_exit || call->number == SIGABRT) && p->output.count > 0;
    const char *function = is_explained ? server_output_function(&p->output) : nullptr;
    char words[120], kind[2 * sizeof words + 2 * FRAME_FUNCTION_SIZE],
        reason[2 * PRINTED_LINE_SIZE];
    struct text t = text_begin(words, sizeof words);
    if (is_exit) text_add(&t, "status %u", (unsigned)call->number);
    else text_add(&t, "%s", crash_signal_name((int)call->number));
    if (link_call_data(call)[0] != 0) text_add(&t, " in %s", link_call_data(call));
    snprintf(reason, sizeof reason, "exits with %s%s%s%s%s", words,
             function != nullptr ? " in " : "", function != nullptr ? function : "",
             is_explained ? ": " : "", is_explained ? p->output.headline.text : "");
    if (is_explained) server_output_add_signature(&p->output, &t);
    t = text_begin(kind, sizeof kind);
    text_add(&t, "%s", words);
    if (function != nullptr) text_add(&t, KIND_FUNCTION_MARK "%s", function);
    if (is_explained) server_output_add_error(&p->output, &t);
    server_fail(n, p,
                !is_exit && p->role == LINK_SERVER ? BLAME_SERVER : server_blame_for_exit(n, p),
                kind, reason);
}

/* The ports matter only if they may be the wrong ones, and what was withheld at the start only if the node never worked. */
const char *server_stacks(void *node) {
    static char lines[PRINTED_LINE_SIZE + WITHHELD_TEXT_SIZE + THREAD_DUMP_TEXT_SIZE];
    struct server_node *n = node;
    struct program *server = &n->programs[SERVER];
    struct text t = text_begin(lines, sizeof lines);
    for (struct program *p = n->programs; p < n->programs + PROGRAM_COUNT; p++) {
        if (p->process.link != nullptr) p->process.link->outsiders = calls_of(n->host)->outsiders;
        const char *troubles = server_process_query(&p->process, LINK_QUERY_TROUBLES);
        if (troubles != nullptr && troubles[0] != 0)
            text_add(&t, "\n" NOTE_MARK "the %s of n%u %s", launch_role_name(p->role), n->config.id,
                     troubles);
    }
    const char *ports = server_process_query(&server->process, LINK_QUERY_PORTS);
    if (ports != nullptr && !n->client.has_succeeded)
        text_add(&t, "\n" NOTE_MARK "the server listens on %s", ports);
    const uint64_t from_us = n->is_new && !n->client.has_succeeded ? 0 : moment_ago(n);
    server_withheld_add_recent(&server->withheld, from_us, "\n" NOTE_MARK, &t);
    server_withheld_add_earlier(&server->withheld, from_us, "\n" DETAIL_MARK, &t);
    if (ports != nullptr && n->config.is_tracing && !n->has_ended)
        thread_dump_add(&server->process, &t);
    return lines + (t.length > 0);
}
