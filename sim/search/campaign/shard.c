/* shard.c - reads the environment variables of job schedulers and CI systems. */
#include "shard.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/common/parse.h"

/* Kubernetes does not export the number of jobs, and GitHub exports nothing, so their job
 * descriptions must set the variables (docs/guide/5-campaigns.md). */
static const struct job_system {
    const char *name, *index, *count;
    uint64_t first;                      /* The index of the first job. */
    const char *first_name, *last, *gap; /* Variables of arrays that begin anywhere; or nullptr. */
} job_systems[] = {
    {"Slurm", "SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_COUNT", 0, "SLURM_ARRAY_TASK_MIN",
     "SLURM_ARRAY_TASK_MAX", "SLURM_ARRAY_TASK_STEP"},
    {"Kubernetes", "JOB_COMPLETION_INDEX", "JOB_COMPLETIONS", 0, nullptr, nullptr, nullptr},
    {"GitLab", "CI_NODE_INDEX", "CI_NODE_TOTAL", 1, nullptr, nullptr, nullptr},
    {"Buildkite", "BUILDKITE_PARALLEL_JOB", "BUILDKITE_PARALLEL_JOB_COUNT", 0, nullptr, nullptr,
     nullptr},
    {"GitHub", "STRATEGY_JOB_INDEX", "STRATEGY_JOB_TOTAL", 0, nullptr, nullptr, nullptr},
};
constexpr int JOB_SYSTEMS = sizeof job_systems / sizeof job_systems[0];

/* A variable that is empty counts as one that is not set. */
static const char *variable(const char *name) {
    const char *value = getenv(name);
    return value != nullptr && value[0] != 0 ? value : nullptr;
}

static bool read_number(const struct job_system *s, const char *name, uint64_t *out,
                        struct text *problem) {
    const char *value = variable(name);
    const char *end = value != nullptr ? parse_number(value, UINT32_MAX, out) : nullptr;
    if (end != nullptr && *end == 0) return true;
    if (value == nullptr) text_add(problem, "%s is set, but %s is not", s->index, name);
    else text_add(problem, "%s is '%s', which is not a number", name, value);
    return false;
}

/* REQUIRES: the index is set. */
static bool read_shard(const struct job_system *s, uint64_t *part, uint64_t *parts,
                       struct text *problem) {
    uint64_t index, first = s->first, gap = 1, last;
    if (!read_number(s, s->index, &index, problem) || !read_number(s, s->count, parts, problem))
        return false;
    bool is_array = s->first_name != nullptr;
    if (is_array &&
        (!read_number(s, s->first_name, &first, problem) ||
         !read_number(s, s->last, &last, problem) || !read_number(s, s->gap, &gap, problem)))
        return false;
    /* The indices of an array may be a list with holes, such as 1,2,5. */
    bool is_even = gap > 0 && (!is_array || (last >= first && (last - first) / gap + 1 == *parts));
    if (is_even && index >= first && (index - first) % gap == 0) {
        *part = (index - first) / gap + 1;
        if (*part <= *parts) return true;
    }
    text_add(problem,
             "%s=%" PRIu64 " is not among %" PRIu64 " evenly spaced job indexes from %" PRIu64,
             s->index, index, *parts, first);
    return false;
}

bool shard_find(uint32_t *shard, uint32_t *shards, struct text *problem) {
    const struct job_system *found = nullptr;
    for (int i = 0; i < JOB_SYSTEMS; i++) {
        const struct job_system *s = &job_systems[i];
        uint64_t part, parts;
        if (variable(s->index) == nullptr) continue;
        if (!read_shard(s, &part, &parts, problem)) return false;
        if (found != nullptr && (part != *shard || parts != *shards)) {
            text_add(problem, "%s selects shard %u/%u, but %s selects %" PRIu64 "/%" PRIu64,
                     found->name, *shard, *shards, s->name, part, parts);
            return false;
        }
        found = s;
        *shard = (uint32_t)part;
        *shards = (uint32_t)parts;
    }
    if (found != nullptr) return true;
    text_add(problem, "cannot determine the shard, because none of these variables is set:");
    for (int i = 0; i < JOB_SYSTEMS; i++)
        text_add(problem, " %s (%s)%s", job_systems[i].index, job_systems[i].name,
                 i + 1 < JOB_SYSTEMS ? "," : "");
    return false;
}
