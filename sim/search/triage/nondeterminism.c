/* nondeterminism.c - states only what the trials have shown, and lists the usual causes. */
#include "nondeterminism.h"

#include <inttypes.h>
#include <string.h>

/* ---- the two runs ---- */

static bool has_failed(const struct run_end *end) { return end->signature[0] != 0; }

static bool has_failure(const struct divergence *d) {
    return has_failed(&d->first) || has_failed(&d->second);
}

/* Returns 0 if it is unknown. The start of the nodes counts as the first step. */
static uint64_t first_difference(const struct divergence *d) {
    return d->is_in_one_process && d->step == 0 ? 1 : d->step;
}

uint64_t nondeterminism_first_step(const struct nondeterminism *n) {
    const uint64_t step = first_difference(&n->divergence);
    return step != 0 ? step : n->diagnosis.difference_step;
}

static void add_end(struct text *t, const struct run_end *end) {
    if (!has_failed(end)) text_add(t, "passed");
    else text_add(t, "failed with %s at step %" PRIu64, end->signature, end->steps);
}

void nondeterminism_add_other_run(struct text *t, const struct divergence *d) {
    bool is_first_shown = has_failed(&d->first);
    const struct run_end *shown = is_first_shown ? &d->first : &d->second;
    const struct run_end *other = is_first_shown ? &d->second : &d->first;
    if (!has_failure(d)) {
        text_add(t, "two runs differ from step %" PRIu64 " on; both passed", first_difference(d));
        return;
    }
    text_add(t, " (%s at step %" PRIu64 "); %s ", shown->signature, shown->steps,
             is_first_shown ? "the repetition of this run" : "the first run of this seed");
    if (strcmp(shown->signature, other->signature) != 0) add_end(t, other);
    else if (shown->steps != other->steps)
        text_add(t, "failed in the same way, but at step %" PRIu64, other->steps);
    else text_add(t, "failed in the same way and step, but after other events");
    if (first_difference(d) != 0)
        text_add(t, ", and the two differ from step %" PRIu64 " on", first_difference(d));
}

/* ---- the usual causes ---- */

static const struct {
    const char *of_process, *of_earlier_runs;
} causes[LANGUAGE_COUNT] = {
    [LANGUAGE_UNKNOWN] =
        {"the iteration order of a hash map, addresses, the process id, threads, a "
         "random seed that is not config.seed",
         "static or global variables, lazy initialisation, pools and caches"},
    [LANGUAGE_C] =
        {"addresses that are hashed or compared, uninitialised memory, getpid(), threads, a "
         "random seed from /dev/urandom",
         "static or global variables, lazy initialisation, the state of rand(), pools, "
         "uninitialised heap memory"},
    [LANGUAGE_CPP] =
        {"containers that are hashed or ordered by address, uninitialised memory, "
         "getpid(), threads, std::random_device",
         "static, global or thread_local variables, singletons, a shared random engine, "
         "pools, containers that are ordered by address"},
    /* The keys of a HashMap come from getrandom(), which is simulated, but only once per thread. */
    [LANGUAGE_RUST] =
        {"the iteration order of a HashMap or HashSet, addresses, process::id(), threads, "
         "a random seed that is not config.seed",
         "the iteration order of a HashMap or HashSet (its keys depend on all earlier "
         "maps), static and thread_local! variables, OnceLock, thread_rng(), pools"},
    [LANGUAGE_GO] =
        {"the iteration order of a map, addresses, os.Getpid, a random seed that is not "
         "config.seed, goroutines or select outside the goroutine mode",
         "package variables, which all nodes and runs share; sync.Pool outside the goroutine mode; "
         "sync.Once and other lazy initialisation, such as a "
         "logger that takes a lock on first use (exclude it from Options.Subject) or opens its "
         "file then (set Options.FilesAreLogs)"},
    [LANGUAGE_PYTHON] =
        {"id(), and the order of sets of objects without __hash__; os.getpid(), threads, "
         "the modules random, time and uuid",
         "module and class variables, mutable default arguments, lazy initialisation, "
         "caches such as lru_cache, the shared generator of the module random"},
    [LANGUAGE_JAVA] =
        {"the iteration order of Set.of, Map.of and maps with identity hash codes; the "
         "process id, threads, System.nanoTime(), a Random without config.seed",
         "static fields, lazily initialised classes and singletons, ThreadLocal, pools, "
         "maps with identity hash codes; with threads, only those of enums, of the JDK and of "
         "the classes in raftsim.shared"},
    [LANGUAGE_EXECUTABLE] = {"the instructions rdrand and rdseed, which raftsim can hide only if "
                             "/proc/cpuinfo lists cpuid_fault",
                             "a real file that has changed"},
};

void nondeterminism_add_causes(struct text *t, enum divergence_cause cause,
                               enum node_language language) {
    if (cause == CAUSE_TRACING) {
        text_add(t,
                 "usual causes: code that runs only if config.is_tracing is set, and that takes a "
                 "lock, draws a random number or changes the node");
        return;
    }
    text_add(t, "usual causes");
    if (language != LANGUAGE_UNKNOWN) text_add(t, " in %s", node_language_name(language));
    text_add(t, ": ");
    if (cause != CAUSE_PROCESS) text_add(t, "%s", causes[language].of_earlier_runs);
    if (cause == CAUSE_UNKNOWN) text_add(t, "; or ");
    if (cause != CAUSE_EARLIER_RUNS) text_add(t, "%s", causes[language].of_process);
}

/* ---- the diagnosis ---- */

static void add_equal_fresh_runs(struct text *t, const struct diagnosis *d) {
    text_add(t, "in %u fresh processes the run was identical, and ", d->fresh_runs);
    add_end(t, &d->fresh);
}

static void add_earlier_seeds(struct text *t, const struct seed_list *seeds) {
    uint64_t count = seed_list_count(seeds);
    if (count == 1) text_add(t, "after seed %" PRIu64, seed_list_at(seeds, 0));
    else text_add(t, "after %" PRIu64 " earlier seeds", count);
    text_add(t, " in the same process");
}

/* In a used heap, the access that ends a fresh process may succeed, and lead to any other failure. */
static bool has_memory_error(const struct diagnosis *d) {
    static const char crash[] = "aborted/SIGSEGV";
    return d->cause == CAUSE_EARLIER_RUNS &&
           strncmp(d->fresh.signature, crash, sizeof crash - 1) == 0;
}

static void add_advice(struct text *t, const struct nondeterminism *n) {
    if (has_memory_error(&n->diagnosis))
        text_add(t, "fix that crash first: the seed alone shows it, and AddressSanitizer may find "
                    "its origin");
    else nondeterminism_add_causes(t, n->diagnosis.cause, n->language);
}

static void add_leak(struct text *t, const struct nondeterminism *n) {
    const struct diagnosis *d = &n->diagnosis;
    text_add(t, has_memory_error(d)
                    ? "the node accesses invalid memory, and earlier runs change the outcome: "
                    : "state leaks from one run into the next: ");
    add_equal_fresh_runs(t, d);
    if (d->after.range_count == 0) {
        text_add(t, "; a second run in the same process differs from it");
        return;
    }
    text_add(t, "; ");
    add_earlier_seeds(t, &d->after);
    if (d->difference_step != 0)
        text_add(t, ", it differs from step %" PRIu64 " on, and", d->difference_step);
    text_add(t, has_failure(&n->divergence) ? " it fails as above" : " two runs of it differ");
    if (has_failure(&n->divergence) && d->fresh_matches > 0)
        text_add(t, ". Since the seed alone fails too, the command without --after can shrink it");
}

static void add_moved_delay(struct text *t, const struct moved_delay *d) {
    if (d->step == 0) return;
    text_add(t, ". In step %" PRIu64 ", a first run delays %s, but a later run delays %s", d->step,
             d->fresh[0] != 0 ? d->fresh : "no task", d->later[0] != 0 ? d->later : "no task");
}

static void add_process(struct text *t, const struct nondeterminism *n) {
    const struct diagnosis *d = &n->diagnosis;
    text_add(t, "the run differs between fresh processes");
    if (d->do_fresh_runs_differ && d->difference_step != 0)
        text_add(t, ", from step %" PRIu64 " on", d->difference_step);
    text_add(t,
             has_failure(&n->divergence) ? "; it failed in this way in %u of %u"
                                         : "; two runs in one process differed in %u of %u",
             d->fresh_matches, d->fresh_runs);
    if (d->after.range_count > 0) text_add(t, ". Earlier runs in the same process may matter too");
}

static void add_unknown(struct text *t, const struct diagnosis *d) {
    if (d->fresh_runs < 2) {
        text_add(t, d->is_cut_short ? "none, because the trials were cut short"
                                    : "none; only the first such findings are diagnosed");
        return;
    }
    text_add(t, "inconclusive: ");
    add_equal_fresh_runs(t, d);
    if (d->is_cut_short) text_add(t, "; further trials were cut short");
    else if (d->after.has_overflowed)
        text_add(t, "; its process had run more seeds than raftsim remembers");
}

static void add_diagnosis(struct text *t, const struct nondeterminism *n) {
    switch (n->diagnosis.cause) {
    case CAUSE_UNKNOWN: add_unknown(t, &n->diagnosis); return;
    case CAUSE_PROCESS: add_process(t, n); return;
    case CAUSE_EARLIER_RUNS:
        add_leak(t, n);
        add_moved_delay(t, &n->moved_delay);
        return;
    case CAUSE_TRACING:
        text_add(t, "the node behaves differently when it is traced, as the repetition was: ");
        add_equal_fresh_runs(t, &n->diagnosis);
        return;
    }
}

const char *nondeterminism_again(const struct nondeterminism *n) {
    return n->diagnosis.is_reliable && n->command[0] != 0 ? n->command : nullptr;
}

void nondeterminism_add_lines(struct text *t, const struct nondeterminism *n, const char *before) {
    const struct diagnosis *d = &n->diagnosis;
    char sentence[2 * OUTPUT_TEXT_MAX];
    struct text words = text_begin(sentence, sizeof sentence);
    add_diagnosis(&words, n);
    text_add(t, "%sdiagnosis: ", before);
    text_add_printable(t, sentence);
    if (d->fresh_runs > 0 || d->is_cut_short) {
        text_add(t, "%s", before);
        add_advice(t, n);
    }
    if (d->is_reliable || n->command[0] == 0) return;
    if (d->trials == 0) text_add(t, "%stry (not tested): ", before);
    else
        text_add(t, "%stry (reproduced it in %u of %u trials): ", before, d->reproductions,
                 d->trials);
    text_add(t, "%s", n->command);
}

/* ---- JSON ---- */

static void put_end(struct json_writer *w, const struct run_end *end) {
    json_begin_object(w, nullptr);
    signature_put(w, end->signature);
    json_put_uint(w, "step", end->steps);
    json_close(w);
}

void nondeterminism_put(struct json_writer *w, const struct nondeterminism *n) {
    static const char *const names[] = {[CAUSE_UNKNOWN] = "unknown",
                                        [CAUSE_PROCESS] = "process",
                                        [CAUSE_EARLIER_RUNS] = "earlier-runs",
                                        [CAUSE_TRACING] = "tracing"};
    const struct diagnosis *d = &n->diagnosis;
    char words[OUTPUT_COMMAND_MAX];
    json_begin_object(w, "nondeterminism");
    json_begin_array(w, "runs");
    put_end(w, &n->divergence.first);
    put_end(w, &n->divergence.second);
    json_close(w);
    uint64_t step = nondeterminism_first_step(n);
    if (step != 0) json_put_uint(w, "differs_from", step);
    json_put_string(w, "cause", names[d->cause]);
    struct text t = text_begin(words, sizeof words);
    add_diagnosis(&t, n);
    json_put_string(w, "diagnosis", words);
    json_put_string(w, "language", node_language_name(n->language));
    t = text_begin(words, sizeof words);
    add_advice(&t, n);
    json_put_string(w, "advice", words);
    json_put_uint(w, "fresh_runs", d->fresh_runs);
    json_put_uint(w, "fresh_reproductions", d->fresh_matches);
    t = text_begin(words, sizeof words);
    seed_list_print(&d->after, &t);
    json_put_string(w, "after", t.length > 0 ? words : nullptr);
    json_put_string(w, "command", n->command[0] != 0 ? n->command : nullptr);
    json_put_uint(w, "trials", d->trials);
    json_put_uint(w, "reproductions", d->reproductions);
    json_close(w);
}
