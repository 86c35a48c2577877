#!/bin/sh
# crash_signatures.sh RAFTSIM - two bugs that kill a process in the same way are two findings, and each shrinks to itself.
# The store below crashes in `use_closed` if it is used before it is opened, and in `use_worn` at the third use. Leaving out the
# command `open` therefore turns the second crash into the first, and makes the scenario shorter.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

cat >store.c <<'END'
#include <assert.h>
#include <raftsim/machine.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
struct store { int is_open, uses; };
#define BUG __attribute__((noinline)) static void
int *volatile null;
void (*volatile no_function)(void);
volatile size_t size = 100;
volatile int sink;
_Noreturn void __assert_fail(const char *, const char *, unsigned, const char *);
BUG panic(const char *what, uint64_t index) {
    char text[80];
    snprintf(text, sizeof text, "panic: %s at entry %llu, %p, store.go:%d", what, (unsigned long long)index, malloc(1), 7);
    __assert_fail(text, "", 0, NULL);
}
BUG odd(void);
BUG even(void) { odd(); sink++; }
BUG odd(void) { even(); sink--; }
BUG use_closed(uint64_t index) { const char *what = "closed"; CRASH; sink++; }
BUG use_worn(uint64_t index) { const char *what = "worn"; CRASH; sink--; }
static size_t apply(void *m, const struct machine_command *c, char *reply, size_t max) {
    struct store *s = m;
    if (strcmp(c->text, "open") == 0) s->is_open = 1;
#ifdef ONE_FUNCTION
    else if (!s->is_open) null[1] = 1;
    else if (++s->uses == 3) null[2] = 2;
#else
    else if (!s->is_open) use_closed(c->index);
    else if (++s->uses == 3) use_worn(c->index);
#endif
    return 0;
}
static void start(void *m) {}
static size_t query(void *m, const char *question, char *reply, size_t max) { return 0; }
static size_t save(void *m, void *bytes, size_t max) { memcpy(bytes, m, 8); return 8; }
static bool load(void *m, const void *bytes, size_t size) { memcpy(m, bytes, 8); return true; }
static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    snprintf(text, max, "%s", machine_roll(dice, 2) ? "open" : "use");
}
const struct machine_impl raftsim_machine = {.version = MACHINE_VERSION, .size = sizeof(struct store), .start = start,
    .apply = apply, .query = query, .save = save, .load = load, .draw = draw};
END
build() { library store.c store.so -fvisibility=hidden "$@"; }

# campaign OPTION... - the distinct signatures of 8 seeds are in the file `signatures`.
campaign() {
    rm -rf found
    expect_json 1 'summary.runs == 8' run --machine ./store.so --nodes 1 --steps 100 --seeds 1..8 --keep-going --out found "$@"
    cp out result.json
    query 'findings[].signature' | sort -u >signatures
}

# signatures CRASH SIGNATURE... - with this statement as both bugs, the campaign has exactly these signatures.
signatures() {
    build "-DCRASH=$1"
    shift
    campaign --no-shrink
    printf 'aborted/%s\n' "$@" | sort | diff - signatures || fail "other signatures than: $*"
}

# keeps_open OPTION... - shrinking the second crash keeps the command that it needs.
cat >worn.scn <<'END'
cluster 1
node raft+./store.so
mode manual

timeout n1
settle
propose n1 "open"
propose n1 "use"
propose n1 "open #2"
propose n1 "use #2"
propose n1 "use #3"
settle

expect death
END
keeps_open() {
    expect 0 'expect death' shrink worn.scn "$@"
    [ "$(grep -c '"open' out) $(grep -c '"use' out)" = "1 3" ] || fail "the crash has changed: $(cat out)"
}

# The crash is in the store itself, in the C library, or at no valid address. The signal of a trap, and unwinding from a call of
# a null pointer, depend on the processor.
signatures 'memset(null, 0, size)' 'SIGSEGV/use_closed' 'SIGSEGV/use_worn'
signatures 'abort()' 'SIGABRT/use_closed' 'SIGABRT/use_worn'
[ "$(uname -m)" != x86_64 ] || signatures '__builtin_trap()' 'SIGILL/use_closed' 'SIGILL/use_worn'
signatures 'exit(3)' 'exit-3/use_closed' 'exit-3/use_worn'
keeps_open
mv out exits.scn
exits 0 replay exits.scn
[ "$(uname -m)" != x86_64 ] || signatures 'no_function()' 'SIGSEGV/use_closed' 'SIGSEGV/use_worn'
signatures 'assert(index == 0)' 'SIGABRT/use_closed: index == 0' 'SIGABRT/use_worn: index == 0'
keeps_open
signatures 'panic(what, index)' 'SIGABRT/panic: closed at entry N, N, store.go:N' 'SIGABRT/panic: worn at entry N, N, store.go:N'
keeps_open

# A stack overflow has one signature, whichever function of the cycle hits the end of the stack.
build '-DCRASH=even()' -O0
campaign --no-shrink
matches signatures '^aborted/SIGSEGV/(even|odd)$'
equal "$(wc -l <signatures)" 1 "the signatures of a recursion"

# The unwinder faults on a corrupt stack, which must not change the signal.
build -DCRASH='*(volatile long *)((char *)__builtin_frame_address(0) + 8) = 8; abort()' -O0
campaign --no-shrink
[ "$(grep -c '^aborted/SIGABRT' signatures)" -eq 2 ] || fail "a corrupt stack: $(cat signatures)"

# Without symbols, functions are distinguished by their offsets.
build '-DCRASH=*null = 1' -s
campaign --no-shrink
[ "$(grep -cx 'aborted/SIGSEGV/store.so+0x[0-9a-f]*' signatures)" -eq 2 ] || fail "a stripped library: $(cat signatures)"
keeps_open

# Two crashes in one function share a signature, but the shrinker keeps the faulting instruction.
build -DCRASH= -DONE_FUNCTION -O0
keeps_open

# Each crash is counted, shrunk and merged by itself.
signatures '*null = 1' 'SIGSEGV/use_closed' 'SIGSEGV/use_worn'
campaign
expect 1 use_worn merge result.json --out merged
has out use_closed
for function in use_closed use_worn; do
    for directory in found merged; do
        [ "$(grep -l "^title.* in $function" $directory/*.scn | wc -l)" -eq 1 ] || fail "$directory has no scenario for $function"
    done
done
expect 1 'first seed' run --machine ./store.so --nodes 1 --steps 100 --seeds 1..8 --keep-going --no-shrink
[ "$(sed -n '/first seed/,$p' out | grep -c 'SIGSEGV/use_')" -eq 2 ] || fail "the table: $(sed -n '/first seed/,$p' out)"

# With a node from a library, each trial of the shrinker crashes in a child process.
library "$root/examples/minimal/minimal.c" minimal.so
keeps_open --node ./minimal.so
has out 'in use_worn'

# With --no-fork there is no such child, so that a debugger stops at the crash. The store prints its process.
build '-DCRASH=fprintf(stderr, "crash in process %d\n", getpid()); *null = 1' -include unistd.h
sh -c 'echo $$ >pid; exec "$@"' sh "$raftsim" replay --no-fork worn.scn --node ./minimal.so >out 2>err || fail "--no-fork: $(cat out)"
[ "$(grep 'crash in' err)" = "crash in process $(cat pid)" ] || fail "--no-fork in process $(cat pid): $(cat err)"
finish
