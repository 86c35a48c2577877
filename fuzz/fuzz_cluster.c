/* fuzz_cluster.c - libFuzzer over the plans of timed runs. sim/fuzzing/input.h describes an input, and
 * target.h the options.
 *
 * An input runs exactly as `raftsim replay FILE` would run it. One that names another node or request
 * is therefore skipped. Inputs of other builds and older formats run, and are mutated into plans. */
#include <string.h>

#include "build_id.h"
#include "fuzz.h"
#include "mutation.h"
#include "target.h"

/* The first two lines of every new input. */
static char head[NODE_NAME_SIZE + INPUT_REQUEST_SIZE + 128];
static size_t head_size;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    target_initialize(*argc, *argv);
    struct text t = text_begin(head, sizeof head);
    text_add(&t, "raftsim-bytes %d %s %s\n%s\n", SAVED_RUN_BYTES_VERSION, build_id, target.node,
             target.request);
    head_size = t.length;
    return 0;
}

static bool open_input(const uint8_t *data, size_t size, struct input *out) {
    static struct saved_run a;
    size_t line = saved_run_bytes_head(data, size, &a);
    return line > 0 && strcmp(a.node, target.node) == 0 &&
           input_split(a.bytes_version, data + line, size - line, out) &&
           strcmp(out->request, target.request) == 0;
}

/* The first inputs are generated, like the seeds of a campaign, because otherwise nearly the whole
 * corpus would have the settings of its first plan. */
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed) {
    enum { GENERATED_FIRST = 500, GENERATED_PERCENT = 20, BRANCH_PERCENT = 60 };
    static uint64_t count;
    uint64_t random = seed ^ count << 32; /* libFuzzer's seeds have only 31 bits. */
    struct input input;
    struct plan plan;
    if (count++ < GENERATED_FIRST || target.is_unguided || !open_input(data, size, &input) ||
        random_next(&random) % 100 < GENERATED_PERCENT) {
        profile_plan(&target.campaign.request, random_next(&random), &plan);
    } else {
        uint32_t options = declared_options_count(node_declarations(target.campaign.impl));
        input_plan_read(input.bytes, input.size, &plan);
        if (random_next(&random) % 100 < BRANCH_PERCENT) mutation_branch(&plan, &random);
        else mutation_turn_knobs(&plan, options, &random);
    }
    uint8_t body[INPUT_PLAN_SIZE_MAX];
    size_t body_size = input_plan_write(&plan, body);
    if (head_size + body_size > size_max) return size;
    memcpy(mempcpy(data, head, head_size), body, body_size);
    return head_size + body_size;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static struct run_result result;
    struct input input;
    struct cluster_config config;
    struct choices choices;
    target_begin_input();
    if (!open_input(data, size, &input)) return REJECTED;
    if (input_draw(&input, target.campaign.impl, NULL, &config, &choices) != NULL) return REJECTED;
    do {
        struct choices copy = choices; /* A run uses them up. */
        run_execute(&target.simulator, &config, &copy, &result);
    } while (target_ignores(&result.violation, &config.ignored));
    return target_end_run(&result.violation, result.outcome != RUN_PASSED, result.steps);
}
