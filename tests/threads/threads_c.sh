#!/bin/sh
# threads_c.sh RAFTSIM - pthreads, C11 threads, clocks, globals and the heap behave as they should under all schedules and crashes,
# and the same in every process.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

exercised posix.so "${CC:-cc}" -O1 "$nodes/posix_exercise.c"
passes_deterministically ./posix.so 4
has_same_digest ./posix.so 4

# Quiet code may lock, allocate and draw random bytes without changing a run.
(export NOISE=1 && has_same_digest ./posix.so 4)

# TLS descriptors are the default on AArch64.
if echo | ${CC:-cc} -mtls-dialect=gnu2 -fsyntax-only -x c - 2>/dev/null; then
    exercised descriptors.so "${CC:-cc}" -O1 -mtls-dialect=gnu2 -Wl,-z,now "$nodes/posix_exercise.c"
    expect 0 "the exercise is done" run --node ./descriptors.so --seed 1 --steps 200 --trace
fi

# A start that sleeps takes no time for the cluster, and its probes finish, too.
(export CASE=start-sleeps && expect 0 "1 passed" replay --node ./posix.so "$root/sdk/c/template/scenarios/restart.scn")

# Each crash reclaims the megabyte that each exercise leaks, and the address space grows only as it is used.
# shellcheck disable=SC2016 # The inner shell expands these.
command_exits 0 sh -c 'ulimit -v 1000000 && exec "$@"' sh "$raftsim" run --node ./posix.so --seeds 1..6 --profile crashy --steps 500

build_node threaded_core core.so
expect_json 0 'summary.runs == 40' run --node ./core.so --seeds 1..40 --check-determinism
finish
