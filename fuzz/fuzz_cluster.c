/* fuzz_cluster.c - libFuzzer over whole cluster runs: the bytes are the choices.
 *
 * An input is an artefact (sim/run/artefact.h): a line that names the node, then bytes. Therefore a
 * crash file replays with `raftsim replay FILE`. RAFTSIM_NODE chooses the node, as `raftsim run
 * --node` does. Without libFuzzer, run_files.c runs the same function over files. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "artefact.h"
#include "behaviour.h"
#include "build_id.h"
#include "fuzz.h"
#include "node_pair.h"
#include "nodes.h"
#include "profile.h"
#include "run_limit.h"
#include "text.h"

static struct simulator simulator;
static char head[400]; /* The line of this build and node. */
static size_t head_size;
static const char *node = "raft";
static unsigned long long steps; /* The sum over all runs. */

/* The statistics of libFuzzer count only the runs, whose lengths differ. */
static void print_steps(void) { fprintf(stderr, "stat::steps:                    %llu\n", steps); }

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    for (int i = 1; i < *argc; i++)
        if (strcmp((*argv)[i], "-print_final_stats=1") == 0) atexit(print_steps);
    if (getenv("RAFTSIM_NODE") != NULL) node = getenv("RAFTSIM_NODE");
    struct node_problem problem = {"no memory"};
    const struct node_impl *impl = node_open(node, &problem);
    if (impl == NULL || !simulator_new(&simulator, impl, CHECK_ALL)) {
        fprintf(stderr, "fuzz_cluster: node '%s': %s\n", node, problem.text);
        exit(2);
    }
    struct text line = text_begin(head, sizeof head);
    text_add(&line, "raftsim-bytes %d %s %s\n", ARTEFACT_BYTES_VERSION, build_id, node);
    head_size = line.length;
    return 0;
}

/* The length of the line at the front; 0: there is none, or the input is of another node. Inputs of
 * other builds count: they mean other runs, from which the search can go on as well. */
static size_t head_length(const uint8_t *data, size_t size) {
    static struct artefact input;
    size_t length = artefact_bytes_head(data, size, &input);
    return length > 0 && strcmp(input.node, node) == 0 ? length : 0;
}

/* Mutates the bytes behind the line, which becomes that of this build. Few inputs keep snapshots of
 * hundreds of chunks: their calm phases would take up to a third of all steps. */
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed) {
    enum { ANY_CHUNKS_EVERY = 32 };
    size_t before = head_length(data, size), rest = before > 0 ? size - before : 0;
    if (size_max <= head_size) return 0;
    if (rest > size_max - head_size) rest = size_max - head_size;
    memmove(data + head_size, data + before, rest);
    memcpy(data, head, head_size);
    rest = LLVMFuzzerMutate(data + head_size, rest, size_max - head_size);
    if (seed % ANY_CHUNKS_EVERY != 0) artefact_bytes_limit_chunks(data + head_size, rest);
    return head_size + rest;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    size_t length = head_length(data, size);
    if (length == 0) return 0;
    run_limit_begin();
    struct cluster_config config;
    const struct node_impl *impl = simulator.cluster->impl;
    length += artefact_bytes_config(data + length, size - length, impl->log_max, &config);
    /* As in a campaign, most runs do without a machine that nobody has asked for. It changes no step. */
    if (!impl->is_strict && !node_has_machine(impl) && config.steps % PROFILE_MACHINE_EVERY != 0)
        config.dice = 0;
    struct choices choices;
    choices_bytes(&choices, data + length, size - length);
    static struct run_result result;
    run_execute(&simulator, &config, &choices, &result);
    steps += result.steps;
    behaviour_note_counts(simulator.cluster);
    if (result.outcome != RUN_VIOLATED && result.outcome != RUN_STALLED) return 0;
    fprintf(stderr, "%s: %s\n", check_table[result.violation.check].name, result.violation.text);
    abort();
}
