#!/bin/sh
# threads_template.sh RAFTSIM - the project of `new-node cpp --threads` builds, passes, conforms and is deterministic, and its test
# finds a missing sync. threads_template_full.sh has the campaigns.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require c++ make

exits 0 new-node cpp --threads project
cd project || exit 1
export RAFTSIM="$raftsim" RAFTSIM_SEEDS=1..5 CXXFLAGS='-O0 -Wall -Wextra -Werror'
command_exits 0 make test
prints '20 passed, 0 failed'
exits 0 replay --node ./libnode.so "$root/scenarios/liveness/narrow-timeouts.scn"
exits 0 run --node ./libnode.so --seeds 1..4 --check-determinism
passes_cookbook ./libnode.so

apply_patch cpp_unsynced_journal
without_shrinking
command_exits 2 env RAFTSIM="$work/without-shrinking" RAFTSIM_SEEDS=1..100 make test
prints 'violation '
finish
