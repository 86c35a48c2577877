#!/bin/sh
# threads_failures.sh RAFTSIM - each way in which a node with threads can fail is a finding with its site and the stacks of its
# threads. Schedules and stalls find what needs them, and shrink and replay. A library that cannot work is refused in one line.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

exercised failing.so "${CC:-cc}" -O0 "$nodes/failing_exercise.c"
check_failures ./failing.so

export CASE=spin
expect 1 "a thread keeps running without waiting" replay --node ./failing.so second.scn
prints "[running]: spin"

# A loop that calls nothing and changes something takes seconds to detect, so it runs only once.
export CASE=count
expect 1 "a thread keeps running without waiting" replay --node ./failing.so second.scn
prints "[running]: count"

export CASE=approach_limits
expect 0 "the exercise is done" replay --node ./failing.so second.scn --trace

# raftsim's own code cannot be abandoned, so a bad pointer that reaches it ends the worker.
export CASE=send_nowhere
expect_json 1 'finding.signature | startswith("aborted/SIGSEGV")' run --node ./failing.so --seed 1 --nodes 3 --no-shrink

# ---- schedules ----

# is_found_by_schedule CASE SIGNATURE - the case fails only under a schedule, and its shrunk scenario is short and replays.
is_found_by_schedule() {
    export CASE="$1"
    expect_json 1 "finding.signature | endswith(\"$2\")" run --node ./failing.so --seeds 1..1000 --out "$1"
    scenario=$(query finding.scenario)
    [ "$(grep -v '^kept ' "$scenario" | grep -c '^[a-z]')" -le 15 ] || fail "$scenario is long"
    matches "$scenario" "^(stall|shuffle) "
    expect 0 "1 passed" run --node ./failing.so --seed 1 --set schedules=off
    still_fails --node ./failing.so "$scenario" --trace
}
is_found_by_schedule lock_forwards deadlock-in-lock_backwards
prints "threads wait for each other in a cycle" "]: lock_forwards" "]: lock_backwards"
is_found_by_schedule trust_clock required
matches out 'thread [0-9]+ \(timer\) stalls for [0-9]+ us in trust_clock < exercise'
matches "$scenario" 'stall n[0-9].*# delays a task in trust_clock < exercise'

# The report of a liveness failure shows who waits for whom.
export CASE=keeps-mutex
expect 3 "[mutex of thread" run --node ./failing.so --seed 1 --nodes 1 --profile calm --steps 10 --no-shrink
prints "]: locked_timer" "blocked in locked_"

# ---- loading ----

export CASE=constructor-sleeps
rejects "cannot load ./failing.so: a constructor or destructor fails: it waits or sleeps" run --node ./failing.so
export CASE=
printf '%s\n' '#include <raftsim/threaded.h>' 'THREADED_LIBRARY;' >empty.c
${CC:-cc} -fsanitize=address -fPIC -I"$root/include" -c empty.c
library empty.o sanitized.so
rejects "a library with threads cannot use -fsanitize" run --node ./sanitized.so
library empty.c empty.so
rejects "it exports no symbol 'raftsim_host'" run --node ./empty.so
printf '%s\n' '#include <raftsim/host.h>' 'const struct host_impl raftsim_host = {HOST_VERSION};' 'const int raftsim_threaded = 2;' >later.c
library later.c later.so
rejects "another version of raftsim/threaded.h" run --node ./later.so

# The build of a run is that of the node's own file.
exits 0 run --node ./failing.so --seed 1 --format json
build=$(query summary.build)
exercised failing.so "${CC:-cc}" -O1 "$nodes/failing_exercise.c"
expect_json 0 "summary.build != \"$build\"" run --node ./failing.so --seed 1
finish
