/* report_formats.c - the table of formats. */
#include "report_formats.h"

#include <string.h>

#include "report_events.h"
#include "report_html.h"
#include "report_play.h"

const struct report_format report_formats[] = {
    {"html", "a self-contained HTML report", ".html", STORE_REPORT, report_html, nullptr},
    {"mermaid", "a sequence diagram of a short run, for Markdown", ".mmd", STORE_MERMAID,
     report_mermaid, nullptr},
    {"perfetto", "a trace for ui.perfetto.dev", ".pftrace", STORE_PERFETTO, report_perfetto,
     nullptr},
    {"play", "an interactive page that contains the simulator", ".play.html", STORE_PLAY,
     report_play, report_play_refusal},
    {"raft-trace", "JSON lines in the format of etcd/raft's traces", ".ndjson", STORE_RAFT_TRACE,
     report_raft_trace, report_raft_trace_refusal},
    {"shiviz", "a log with vector clocks, for ShiViz", ".log", STORE_SHIVIZ, report_shiviz,
     nullptr},
};
const size_t report_format_count = sizeof report_formats / sizeof report_formats[0];

const struct report_format *report_format_find(const char *name) {
    for (size_t i = 0; i < report_format_count; i++)
        if (strcmp(report_formats[i].name, name) == 0) return &report_formats[i];
    return nullptr;
}
