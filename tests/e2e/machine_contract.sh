#!/bin/sh
# machine_contract.sh RAFTSIM - a state machine that breaks a rule of machine.h is reported, and never causes an internal error.
# also: sanitizers
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/lib.sh"

broken() {
    edit "$root/examples/machine/queue.c" copy.c "$1"
    library copy.c copy.so -O0
}
# campaign CODE TEXT OPTION...
campaign() {
    code=$1 text=$2
    shift 2
    expect "$code" "$text" run --machine ./copy.so --seeds 1..100 --no-shrink "$@"
}
empty='^    if (q->count == 0) return .*' question='^    (void)question;.*'

broken 's/= MACHINE_VERSION/= 99/'
campaign 2 "version 99 of raftsim/machine.h"
broken 's/^    \.save = save,//'
campaign 2 "raftsim_machine.save is NULL"
broken "s/$empty/    if (q->count == 0) return max + 1;/"
campaign 1 "apply() of the state machine returned 4097 bytes"
prints "at most 4096"
broken "s/$question/    static int n; if (++n % 9 == 0) return 0;/"
campaign 1 "and then with"
broken "s/$question/    void *malloc(size_t); static void *volatile kept; kept = malloc(64);/"
expect 1 "memory of the process grows" check-machine ./copy.so
broken "s/$empty/    if (q->count == 0) *(volatile int *)0 = 1;/"
expect 1 'executes "pop"' check-machine ./copy.so
campaign 1 ", its state machine"
broken "s/$empty/    while (q->count == 0) continue;/"
campaign 1 "does not return in n" --hang-after 1s
finish
