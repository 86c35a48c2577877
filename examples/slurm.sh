#!/bin/sh
# slurm.sh OPTION... - runs a campaign as an array of eight Slurm jobs, with these options of `raftsim run`:
#
#     sbatch --wait slurm.sh --node ./libnode.so --seeds 1..10000000
#     raftsim merge shard-*.json
#
# Repeat a lost shard with `scontrol requeue JOB_3`. Do not use `sbatch --array=3`: that is an array of one job, which runs all seeds.
#SBATCH --array=1-8
#SBATCH --cpus-per-task=4
#SBATCH --requeue
raftsim run --shard auto --keep-going --format json -j "$SLURM_CPUS_PER_TASK" "$@" >"shard-$SLURM_ARRAY_TASK_ID.json"
