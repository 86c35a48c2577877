#!/bin/sh
# shard_auto.sh RAFTSIM - --shard auto takes the shard from the environment of Slurm, Kubernetes and CI servers.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# in_job CODE VARIABLE=VALUE... - the variables of a job that runs this test are removed.
in_job() {
    code=$1
    shift
    command_exits "$code" env -i "$@" "$raftsim" run --seeds 1..20 --steps 10 --shard auto --format json
}
# shard I/N VARIABLE=VALUE... and refused TEXT VARIABLE=VALUE...
shard() {
    expected=$1
    shift
    in_job 0 "$@"
    equal "$(query 'summary | "\(.shard)/\(.shards)"')" "$expected" "the shard of $*"
}
refused() {
    text=$1
    shift
    in_job 2 "$@"
    prints "$text"
}
# slurm ASSERTION EXPECTED ID MIN MAX STEP COUNT
slurm() {
    "$1" "$2" SLURM_ARRAY_TASK_ID="$3" SLURM_ARRAY_TASK_MIN="$4" SLURM_ARRAY_TASK_MAX="$5" SLURM_ARRAY_TASK_STEP="$6" \
        SLURM_ARRAY_TASK_COUNT="$7"
}

slurm shard 1/8 0 0 7 1 8
slurm shard 8/8 8 1 8 1 8
slurm shard 3/4 5 1 7 2 4
slurm shard 2/2 4 2 5 2 2 # --array=2-5:2
slurm refused "evenly spaced" 2 1 5 1 3 # --array=1,2,5
shard 1/3 JOB_COMPLETION_INDEX=0 JOB_COMPLETIONS=3
shard 2/3 CI_NODE_INDEX=2 CI_NODE_TOTAL=3
shard 3/3 BUILDKITE_PARALLEL_JOB=2 BUILDKITE_PARALLEL_JOB_COUNT=3
shard 2/3 STRATEGY_JOB_INDEX=1 STRATEGY_JOB_TOTAL=3
shard 2/3 STRATEGY_JOB_INDEX=1 STRATEGY_JOB_TOTAL=3 CI_NODE_INDEX=2 CI_NODE_TOTAL=3
refused "GitLab selects shard 2/3, but GitHub selects 3/3" STRATEGY_JOB_INDEX=2 STRATEGY_JOB_TOTAL=3 CI_NODE_INDEX=2 CI_NODE_TOTAL=3
refused "JOB_COMPLETION_INDEX is set, but JOB_COMPLETIONS is not" JOB_COMPLETION_INDEX=0
refused "is 'x'" CI_NODE_INDEX=x CI_NODE_TOTAL=3
refused "CI_NODE_INDEX=0 " CI_NODE_INDEX=0 CI_NODE_TOTAL=3
refused "BUILDKITE_PARALLEL_JOB=3 " BUILDKITE_PARALLEL_JOB=3 BUILDKITE_PARALLEL_JOB_COUNT=3
refused "SLURM_ARRAY_TASK_ID (Slurm), JOB_COMPLETION_INDEX (Kubernetes)" CI_NODE_TOTAL=1
expect 0 "shard 2/3" run --seeds 1..20 --steps 10 --shard 2/3
finish
