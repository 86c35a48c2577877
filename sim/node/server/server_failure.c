#include "server_failure.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/os/subprocess.h"
#include "node/host/panic_limit.h"
#include "server_launch.h"

/* A fault of the description would end every seed, so it ends the command instead. */
void server_fail(struct server_node *n, struct program *p, enum blame blame, const char *kind,
                 const char *reason) {
    char report[(PRINTED_LINES_KEPT + 2) * PRINTED_LINE_SIZE + WITHHELD_TEXT_SIZE], *lines = report;
    struct text t = text_begin(report, sizeof report);
    text_add(&t, "the %s ", launch_role_name(p->role));
    text_add_printable(&t, reason);
    server_withheld_add(&p->withheld, blame == BLAME_SIMULATOR ? "; " : "\n", &t);
    server_output_add_lines(&p->output, reason, &t);
    n->has_ended = true;
    if (blame != BLAME_DESCRIPTION) {
        char limit[400];
        snprintf(limit, sizeof limit, PANIC_NOT_SIMULATED "%.*s", (int)strcspn(report, "\n"),
                 report);
        n->host->panic(n->host, blame == BLAME_SERVER ? kind : limit, report);
        return;
    }
    subprocess_set_quiet(false);
    const char *first = strsep(&lines, "\n");
    while (lines != NULL) fprintf(stderr, "| %s\n", strsep(&lines, "\n"));
    os_fail("on n%u, %s", n->config.id, first);
    os_error.number = OS_ERROR_DESCRIPTION;
    subprocess_fail();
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
    char kind[120], reason[2 * PRINTED_LINE_SIZE];
    struct text t = text_begin(kind, sizeof kind);
    if (is_exit) text_add(&t, "status %u", (unsigned)call->number);
    else text_add(&t, "%s", crash_signal_name((int)call->number));
    if (link_call_data(call)[0] != 0) text_add(&t, " in %s", link_call_data(call));
    snprintf(reason, sizeof reason, "exits with %s%s%s", kind, is_explained ? ": " : "",
             is_explained ? p->output.cause : "");
    if (is_explained) server_output_add_signature(&p->output, &t);
    server_fail(n, p,
                !is_exit && p->role == LINK_SERVER ? BLAME_SERVER : server_blame_for_exit(n, p),
                kind, reason);
}

/* The ports matter only if they may be the wrong ones. */
const char *server_stacks(void *node) {
    static char lines[PRINTED_LINE_SIZE + WITHHELD_TEXT_SIZE];
    struct server_node *n = node;
    struct text t = text_begin(lines, sizeof lines);
    for (struct program *p = n->programs; p < n->programs + PROGRAM_COUNT; p++) {
        const char *troubles = server_process_query(&p->process, LINK_QUERY_TROUBLES);
        if (troubles != NULL && troubles[0] != 0)
            text_add(&t, "the %s of n%u %s\n", launch_role_name(p->role), n->config.id, troubles);
    }
    const char *ports = server_process_query(&n->programs[SERVER].process, LINK_QUERY_PORTS);
    if (ports != NULL && !n->client.has_succeeded)
        text_add(&t, "the server listens on %s\n", ports);
    server_withheld_add(&n->programs[SERVER].withheld, "", &t);
    return lines;
}
