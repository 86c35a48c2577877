#!/bin/sh
# machine_contract.sh RAFTSIM - a state machine that breaks a rule of machine.h is reported, and never causes an internal error.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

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
# Each query takes three calls, so the first one fails, and the counter carries nothing into the next run.
broken "s/$question/    static int n; if (++n % 3 == 0) return 0;/"
campaign 1 "and then with"
broken "s/$question/    void *malloc(size_t); static void *volatile kept; kept = malloc(64);/"
expect 1 "memory of the process grows" check-machine ./copy.so
equal "$(grep -c "memory of the process grows" out)" 1 "reports of one leak"
prints "same cause as above"
expect_json 1 'map(select(.cause == "leak") | .same_as) | .[0] == null and .[1] != null' check-machine ./copy.so
broken "s/$empty/    if (q->count == 0) *(volatile int *)0 = 1;/"
expect 1 'executes "pop"' check-machine ./copy.so
campaign 1 ", its state machine"
broken "s/$empty/    while (q->count == 0) continue;/"
campaign 1 "does not return in n" --hang-after 1s
broken 's/^    \.start = start,/& .supports = MACHINE_IS_DURABLE,/'
campaign 2 "raftsim_machine.open is NULL"
# Sources for version 1 may declare everything, and have no files.
printf '#include "raftsim/machine.h"\n_Static_assert(MACHINE_HAS_ALL == MACHINE_HAS_RETRIES, "");\n' >all.c
library all.c all.so

# A model needs no snapshots, and scenarios and saved runs name it.
library "$root/examples/machine/queue.c" queue.so
broken 's/^    \.save = save,//; s/"empty"/"none"/'
mv copy.so "my model.so"
rejects "add --machine" run --model "./my model.so"
expect 1 'but the model with "none"' check-machine ./queue.so --model "./my model.so"
expect 1 "--model './my model.so'" run --machine ./queue.so --model "./my model.so" --out model
exits 0 replay model/*.scn
exits 1 replay model/*.scn --model ./queue.so
expect 1 'but the model with "none"' replay model/*.run

printf 'mode manual\ntimeout n1\nsettle\npropose n1 "%01024d"\nsettle\n' 0 >long.scn
expect 3 "more than the 1,023 bytes" replay long.scn --node raft --machine ./queue.so

printf 'crash n1\ninterrupt n1 store kill\n' >no-files.scn
expect 1 "its state machine has no files" replay no-files.scn

# Each machine appends + to a file when it starts, and - when it stops.
note='FILE *f = fopen("balance", "a"); fputs(sign, f); fclose(f);'
broken "s/^static void start.*/static void note(char *sign) { $note }\\
static void start(void *m) { note(\"+\"); } static void stop(void *m) { note(\"-\"); }/; s/^    \.start = start,/& .stop = stop,/; /(1)/d"
exits 1 check-machine ./copy.so
exits 1 run --machine ./copy.so -j 1 --out stops
exits 0 replay stops/*.scn
equal "$(tr -cd - <balance | wc -c)" "$(tr -cd + <balance | wc -c)" "the calls of stop()"
finish
