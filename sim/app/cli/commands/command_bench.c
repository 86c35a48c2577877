/* command_bench.c - raftsim bench: the cost of a checked step, measured against a plain heap. */
#include <math.h>
#include <sys/resource.h>

#include "app/output/results.h"
#include "base/common/json_writer.h"
#include "base/os/confinement/confine.h"
#include "base/os/warning.h"
#include "commands.h"
#include "search/bench/bench_checkpoint.h"
#include "search/bench/bench_step.h"
#include "search/judge/other_verdicts.h"

static void show_text(const struct step_measure *m) {
    printf("%5u %10.2f %10.1f %10.1f %8.2f %10.1f %8.1f %10.0f", m->nodes,
           m->pending_mean_x100 / 100.0, m->queue_ns, m->step_ns, m->step_per_queue,
           m->commits_per_1000, m->reset_steps, m->runs_per_second);
    if (m->instructions > 0) printf(" %12.0f", m->instructions);
    else printf(" %12s", "n/a");
    puts(m->is_settled ? "" : "  noisy");
}

static void show_json(const struct step_measure *m) {
    struct json_writer w = json_begin_line(stdout, nullptr);
    json_put_uint(&w, "nodes", m->nodes);
    json_put_double(&w, "pending_mean", m->pending_mean_x100 / 100.0, 2);
    json_put_double(&w, "queue_ns", m->queue_ns, 2);
    json_put_double(&w, "step_ns", m->step_ns, 2);
    json_put_double(&w, "step_per_queue", m->step_per_queue, 3);
    json_put_double(&w, "commits_per_1000_steps", m->commits_per_1000, 2);
    json_put_double(&w, "reset_steps", m->reset_steps, 2);
    json_put_double(&w, "runs_per_second", m->runs_per_second, 0);
    json_put_uint(&w, "bytes_per_cluster", m->bytes);
    json_put_bool(&w, "settled", m->is_settled);
    json_put_double(&w, "instructions_per_step", m->instructions > 0 ? m->instructions : NAN, 0);
    json_end_line(&w);
}

static void show_memory(const struct node_impl *impl, const struct step_measure *m,
                        enum output_format format) {
    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    double copy_ns = step_measure_copy(impl->size);
    if (format == OUTPUT_TEXT) {
        printf("\nbytes per node: %zu, copied in %.0f ns; per cluster: %zu, checks: %zu; peak "
               "resident "
               "memory: %.1f MiB\n",
               impl->size, copy_ns, m->bytes, checks_size(), (double)usage.ru_maxrss / 1024);
        return;
    }
    struct json_writer w = json_begin_line(stdout, nullptr);
    json_put_uint(&w, "bytes_per_node", impl->size);
    json_put_double(&w, "copy_ns", copy_ns, 1);
    json_put_uint(&w, "bytes_per_cluster", m->bytes);
    json_put_uint(&w, "bytes_checks", checks_size());
    json_put_uint(&w, "resident_kib", (uint64_t)usage.ru_maxrss);
    json_end_line(&w);
}

/* ---- checkpoints ---- */

static void show_cost_text(const char *what, const struct checkpoint_cost *cost) {
    printf(" %s %.0f bytes, saved in %.1f us, loaded in %.1f us", what, cost->bytes, cost->save_us,
           cost->load_us);
}

static void show_checkpoint(const struct checkpoint_measure *m, enum output_format format) {
    if (format == OUTPUT_TEXT) {
        printf("checkpoint of %u nodes:", m->nodes);
        show_cost_text("cluster", &m->cluster);
        putchar(';');
        show_cost_text("checks", &m->checks);
        putchar('\n');
    } else {
        struct json_writer w = json_begin_line(stdout, nullptr);
        json_put_uint(&w, "checkpoint_nodes", m->nodes);
        json_put_double(&w, "cluster_bytes", m->cluster.bytes, 0);
        json_put_double(&w, "cluster_save_us", m->cluster.save_us, 2);
        json_put_double(&w, "cluster_load_us", m->cluster.load_us, 2);
        json_put_double(&w, "checks_bytes", m->checks.bytes, 0);
        json_put_double(&w, "checks_save_us", m->checks.save_us, 2);
        json_put_double(&w, "checks_load_us", m->checks.load_us, 2);
        json_end_line(&w);
    }
}

static enum exit_code measure_and_show(const struct options *o) {
    static const uint32_t sizes[] = {5, 3, 7, 15, 31};
    struct step_measure m = {0};
    struct verdict v = {0};
    bool is_settled = true;
    struct simulator s;
    const struct node_impl *impl = o->common.campaign.impl;
    if (!simulator_new(&s, impl, CHECK_ALL)) {
        fprintf(stderr, "raftsim: cannot allocate the simulator: out of memory\n");
        return EXIT_INTERNAL;
    }
    if (o->printing.format == OUTPUT_TEXT)
        printf("%5s %10s %10s %10s %8s %10s %8s %10s %12s\n", "nodes", "pending", "queue ns",
               "step ns", "ratio", "commits/k", "reset", "runs/s", "instructions");
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        step_measure(&s, sizes[i], o->quick, &m);
        if (o->printing.format == OUTPUT_TEXT) show_text(&m);
        else show_json(&m);
        fflush(stdout);
        is_settled &= m.is_settled;
        verdict_add_step_measure(&v, &m);
    }
    struct checkpoint_measure checkpoints[2];
    uint32_t checkpoint_count = impl->save != nullptr ? 2 : 0;
    for (uint32_t i = 0; i < checkpoint_count; i++)
        checkpoint_measure(&s, 3 + 2 * i, o->quick, &checkpoints[i]);
    simulator_free(&s);
    show_memory(impl, &m, o->printing.format);
    for (uint32_t i = 0; i < checkpoint_count; i++)
        show_checkpoint(&checkpoints[i], o->printing.format);
    if (!is_settled)
        warning_print("timings", "the timings vary too much; repeat on an idle machine");
    return results_end_without_counts(&v);
}

struct bench {
    const struct options *options;
    enum exit_code status;
};

static void bench_confined(void *context) {
    struct bench *b = context;
    b->status = measure_and_show(b->options);
}

enum exit_code command_bench(const struct options *o) {
    struct bench b = {.options = o};
    confine_call(bench_confined, &b);
    return b.status;
}
