/* report_events.c - replays the run with a writer from reports/ as its observer. */
#include "report_events.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/os_error.h"
#include "base/os/shared_memory.h"
#include "base/os/terminal/output.h"
#include "reports/mermaid.h"
#include "reports/perfetto.h"
#include "reports/raft_trace.h"
#include "reports/shiviz.h"

/* This is in shared memory, because the child writes the events and the parent the end. */
struct event_report {
    struct event_source source;
    const struct event_format *format;
    FILE *out;
    int error; /* The errno of the child's first failed write, which the parent's stream does not see. */
    union {
        struct mermaid mermaid;
        struct perfetto perfetto;
        struct raft_trace raft_trace;
        struct shiviz shiviz;
    } writer;
};

/* The callbacks of a writer. `end` may be nullptr. */
struct event_format {
    void (*begin)(struct event_report *r, FILE *out);
    void (*emit)(void *context, const struct cluster *c, const struct report_event *event);
    bool (*end)(struct event_report *r, const char *verdict);
};

/* The last lines of the report, or nullptr if nothing has failed. The check that fires may be what
 * a scenario expects. */
static const char *verdict_of(const struct report_about *about, char *text, size_t size) {
    if (!about->has_failed && about->check == nullptr) return nullptr;
    snprintf(text, size, "%s: %s", about->check != nullptr ? about->check : about->outcome,
             about->text);
    return text;
}

static void emit(void *context, const struct cluster *c, const struct report_event *event) {
    struct event_report *r = context;
    r->format->emit(&r->writer, c, event);
    if (r->error == 0 && ferror(r->out)) r->error = errno != 0 ? errno : EIO;
}

/* Both processes write to the file, one after the other. */
static bool write_events(const struct event_format *format, struct event_report *r,
                         struct report_run *run, FILE *out) {
    struct report_about about = {0};
    char verdict[sizeof about.outcome + sizeof about.text + 2];
    r->format = format;
    r->out = out;
    event_source_begin(&r->source, emit, r);
    if (run->run.scenario != nullptr)
        r->source.names = (struct operation_names){job_name_of, run->run.scenario};
    format->begin(r, out);
    if (fflush(out) != 0) return output_fail("cannot write the report: %s", strerror(errno));
    if (!report_run_replay(run, &r->source.observer, &about)) return false;
    if (r->error != 0) return output_fail("cannot write the report: %s", strerror(r->error));
    if (format->end != nullptr && !format->end(r, verdict_of(&about, verdict, sizeof verdict)))
        return false;
    if (fflush(out) == 0 && !ferror(out)) return true;
    return output_fail("cannot write the report: %s", strerror(errno));
}

static bool save_events(const struct event_format *format, enum store_kind kind,
                        struct report_run *run, const char *path) {
    struct store store;
    struct store_error error;
    struct event_report *r = shared_memory_new(sizeof *r);
    if (r == nullptr) {
        os_error_print("record the events");
        return false;
    }
    FILE *out = store_open(&store, path, kind, &error);
    bool is_complete = out != nullptr && write_events(format, r, run, out);
    shared_memory_free(r, sizeof *r);
    if (out != nullptr && store_close(&store, out, is_complete, &error)) return true;
    if (out == nullptr || is_complete)
        output_remark("%s", error.text); /* Otherwise it was printed. */
    return false;
}

/* ---- the formats ---- */

static void begin_mermaid(struct event_report *r, FILE *out) {
    mermaid_begin(&r->writer.mermaid, out);
}
static bool end_mermaid(struct event_report *r, const char *verdict) {
    if (mermaid_end(&r->writer.mermaid, verdict)) return true;
    fprintf(stderr,
            "raftsim: the run is too long for a sequence diagram (at most %u messages); "
            "shorten it with 'raftsim shrink'\n",
            MERMAID_MESSAGES_MAX);
    return false;
}
static void begin_shiviz(struct event_report *r, FILE *out) {
    shiviz_begin(&r->writer.shiviz, out);
}
static void begin_perfetto(struct event_report *r, FILE *out) {
    perfetto_begin(&r->writer.perfetto, out);
}
static bool end_perfetto(struct event_report *r, const char *verdict) {
    perfetto_end(&r->writer.perfetto, verdict);
    return true;
}
static void begin_raft_trace(struct event_report *r, FILE *out) {
    raft_trace_begin(&r->writer.raft_trace, out);
}

bool report_mermaid(struct report_run *run, const char *path) {
    static const struct event_format format = {begin_mermaid, mermaid_write_event, end_mermaid};
    return save_events(&format, STORE_MERMAID, run, path);
}
static bool end_drawing(struct event_report *r, const char *verdict) {
    return mermaid_end(&r->writer.mermaid, verdict);
}

/* The content of the file, with a final 0; nullptr: it cannot be read. */
static char *read_back(FILE *file) {
    long size = ftell(file);
    if (size < 0 || fseek(file, 0, SEEK_SET) != 0) return nullptr;
    char *text = calloc((size_t)size + 1, 1);
    if (text == nullptr || fread(text, 1, (size_t)size, file) == (size_t)size) return text;
    free(text);
    return nullptr;
}

/* The process of the run writes to a file, since it shares no other stream. */
char *report_draw(struct report_run *run) {
    static const struct event_format format = {begin_mermaid, mermaid_write_event, end_drawing};
    struct event_report *r = shared_memory_new(sizeof *r);
    if (r == nullptr) return nullptr;
    FILE *file = tmpfile();
    char *text = file != nullptr && write_events(&format, r, run, file) ? read_back(file) : nullptr;
    if (file != nullptr) (void)fclose(file);
    shared_memory_free(r, sizeof *r);
    return text;
}

bool report_shiviz(struct report_run *run, const char *path) {
    static const struct event_format format = {begin_shiviz, shiviz_write_event, nullptr};
    return save_events(&format, STORE_SHIVIZ, run, path);
}
bool report_perfetto(struct report_run *run, const char *path) {
    static const struct event_format format = {begin_perfetto, perfetto_write_event, end_perfetto};
    return save_events(&format, STORE_PERFETTO, run, path);
}
const char *report_raft_trace_refusal(const struct report_run *run) {
    return node_level(run->run.impl) >= LEVEL_LOG
               ? nullptr
               : "each line of raft-trace has the node's log and commit index, which needs level 2";
}
bool report_raft_trace(struct report_run *run, const char *path) {
    static const struct event_format format = {begin_raft_trace, raft_trace_write_event, nullptr};
    return save_events(&format, STORE_RAFT_TRACE, run, path);
}
