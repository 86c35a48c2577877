#!/bin/sh
# threads_c.sh RAFTSIM - pthreads, C11 threads, clocks, globals and the heap behave as they should under all schedules and crashes,
# and the same in every process.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

exercised posix.so "${CC:-cc}" -O1 "$nodes/posix_exercise.c"
passes_deterministically ./posix.so 4
has_same_digest ./posix.so 4

# Quiet code may lock, allocate and draw random bytes without changing a run.
(export NOISE=1 && has_same_digest ./posix.so 4)
finish
