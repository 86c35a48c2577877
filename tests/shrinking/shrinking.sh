#!/bin/sh
# shrinking.sh RAFTSIM - the shrinker sends a store only texts that its draw() generates, and a shrink that is cut short names a
# command that completes it. The store logs every other text, and can interrupt or delay the shrinker at its 100th start.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

cat >store.c <<'END'
#include <raftsim/machine.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
static pid_t program;
__attribute__((constructor)) static void note_program(void) { program = getpid(); }
static void start(void *m) {
    static int starts;
    if (getenv("STOP") == NULL || ++starts != 100) return;
    if (strcmp(getenv("STOP"), "interrupt") == 0) kill(program, SIGINT);
    usleep(1100000);
}
static int number_in(const char *text, const char *verb) {
    size_t length = strlen(verb);
    if (strncmp(text, verb, length) == 0 && text[length] >= '5' && text[length] <= '9' && text[length + 1] == 0)
        return text[length] - '0';
    FILE *log = fopen("invented", "a");
    fprintf(log, "%s\n", text);
    fclose(log);
    return 0;
}
static size_t apply(void *m, const struct machine_command *c, char *reply, size_t max) {
    *(long *)m += number_in(c->text, "add ");
#ifdef CRASHES
    if (*(long *)m > 30) abort();
#endif
    return 0;
}
static size_t invariant(void *m, char *text, size_t max) { return *(long *)m > LIMIT ? snprintf(text, max, "full") : 0; }
static size_t query(void *m, const char *question, char *reply, size_t max) { return number_in(question, "get "), 0; }
static size_t save(void *m, void *bytes, size_t max) { memcpy(bytes, m, 8); return 8; }
static bool load(void *m, const void *bytes, size_t size) { memcpy(m, bytes, 8); return true; }
static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    snprintf(text, max, "%s %u", is_question ? "get" : "add", 5 + machine_roll(dice, 5));
}
const struct machine_impl raftsim_machine = {.version = MACHINE_VERSION, .size = 8, .start = start, .apply = apply,
    .query = query, .save = save, .load = load, .draw = draw, .invariant = invariant};
END

# generated TEXT OPTION... - a campaign shrinks its finding to a scenario with that text, which shrinks again to the same failure.
# Only the second shrink is sure to finish, because that of a campaign has a time limit.
generated() {
    wanted=$1
    shift
    rm -rf found invented
    expect 1 'shrunk' run --machine ./store.so --nodes 3 --seeds 1..2000 --out found "$@"
    has found/*.scn "$wanted"
    expect 0 "$wanted" shrink found/*.scn
    lacks err 'cut short'
    cp out shortest.scn
    [ ! -e invented ] || fail "$wanted: invented texts: $(sort -u invented | head -n 3)"
}
library store.c store.so -DLIMIT=1000000000
generated 'expect violation' --node mutant:CS01 --check exactly-once
has shortest.scn '"add 5"'
library store.c store.so -DLIMIT=1000000000 -DCRASHES
generated 'expect death'
library store.c store.so -DLIMIT=30
generated 'expect violation machine-invariant'

# `expect reply` compares a long reply in full, and shows where it differs.
long=table=accounts,shard=seven,replica=west,schema=12,rows
sed "s/^    \*(long \*)m += .*/    return snprintf(reply, max, \"$long=10\");/" store.c >wordy.c
library wordy.c wordy.so -DLIMIT=30
replies() {
    printf 'cluster 1\nnode raft+./wordy.so\nmode manual\n\ntimeout n1\nsettle\npropose n1 "add 5"\nsettle\n' >reply.scn
    printf 'expect reply "add 5" "%s"\n' "$1" >>reply.scn
    expect "$2" "$3" replay reply.scn
}
replies "$long=10" 0 pass
replies "$(echo "$long" | cut -c1-40)..." 0 pass
replies "$long=12" 1 'rows=10" instead of "...'

# continues FILE - the printed command turns the file, which says that it is incomplete, into a complete scenario.
continues() {
    has "$1" "To continue, run 'raftsim shrink'"
    command=$(sed -n 's/.*shrinking was cut short; continue with: //p' out err)
    [ -n "$command" ] || fail "no command continues $1"
    sh -c "$command" >out 2>err || fail "$command: $(cat err)"
    lacks err 'cut short'
    lacks "$1" 'To continue'
    has "$1" 'expect violation machine-invariant'
    "$raftsim" replay "$1" >out || fail "$1 does not replay"
}
export STOP=delay
expect 0 'cut short' shrink found/*.run --time 1s -o 'a b.scn'
has 'a b.scn' 'time limit'
unset STOP
continues 'a b.scn'

export STOP=interrupt
expect 130 'save the scenario on standard output as shrunk.scn' shrink found/*.run
cp out shrunk.scn
unset STOP
has shrunk.scn 'interrupted'
continues shrunk.scn

seed=$(echo found/*.run | sed 's/.*-seed-\([0-9]*\)-.*/\1/')
export STOP=interrupt
expect 130 'cut short' run --machine ./store.so --nodes 3 --seed "$seed" --out stopped
unset STOP
continues stopped/*.scn

expect 2 "No such file" shrink shortest.scn -o nowhere/x.scn
finish
