#!/bin/sh
# long_run.sh RAFTSIM - a run that is too long for a scenario is still saved, and the remark names the limit.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

expect 3 "it would have more than 16 MiB" run --node mutant:T03 --check progress --seeds 1..100 --steps 1000000 --no-shrink --out found
lacks err "do not reproduce"
expect 3 "stalled progress" replay found/*.run
finish
