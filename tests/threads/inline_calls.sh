#!/bin/sh
# inline_calls.sh RAFTSIM - a system call that a node with threads makes inline, or inside the C library, is served like syscall(). It
# never reaches a real file, whatever the node has called before.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

cat >probe.c <<'END'
#include <sys/prctl.h>
int main(void) { return prctl(PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_OFF, 0L, 0L, 0L) != 0; }
END
{ [ "$(uname -m)" = x86_64 ] && ${CC:-cc} probe.c -o probe && ./probe; } || skip 'this system has no syscall user dispatch'

echo untouched >real
touch -d 2001-01-01 real resolved
exec 9<>real
before=$(stat -c '%a %s %X %Y %h' real resolved)
export REAL="$work/real" PROGRAM="$raftsim" ATTEMPT
# The file is also the time zone, but only of raftsim, because a compiler cache would read it.
cat >in_zone <<'END'
#!/bin/sh
TZ=:$REAL exec "$PROGRAM" "$@"
END
chmod +x in_zone
raftsim=$work/in_zone

# is_untouched WHAT - nobody has read or changed the files.
is_untouched() { equal "$(stat -c '%a %s %X %Y %h' real resolved)" "$before" "the real files after $1"; }

library "$nodes/inline_calls.c" node.so "$nodes/printing_node.c" -O1
# Without its start files, a library does not announce its constructors to the runtime.
library "$nodes/inline_calls.c" bare.so "$nodes/printing_node.c" -nostartfiles
for node in node bare; do
    for ATTEMPT in thread constructor destructor; do
        simulate ./$node.so
        equal "$(cat simulated)" finished "the output of $node.so with $ATTEMPT"
        is_untouched "$ATTEMPT in $node.so"
    done
done

# A worker process has the trap, too. This state machine has no files, so its first attempt is a finding.
library "$nodes/inline_calls.c" inline_calls.o -c
build_node exercised_machine machine.so "-Wl,$work/inline_calls.o"
ATTEMPT=thread
expect 1 'a state machine has files only with open()' run --machine ./machine.so --seeds 1..100 -j 2 --no-shrink
is_untouched 'a state machine'

for ATTEMPT in prctl mknodat; do expect 1 "unsupported call: $ATTEMPT" replay printing.scn --node ./node.so; done
ATTEMPT=int
exits 1 replay printing.scn --node ./node.so # A kernel without 32-bit calls sends SIGSEGV.
ATTEMPT=vdso
simulate ./node.so
has simulated 'getauxval(AT_SYSINFO_EHDR) = 0'
is_untouched 'unsupported calls'

ATTEMPT=served
${CC:-cc} -w -O1 -DAS_PROGRAM "$nodes/inline_calls.c" "$nodes/printing_node.c" -pthread -o node
prints_the_same node

library "$nodes/real_system.c" fortified.so "$nodes/printing_node.c"
ATTEMPT=fortify
expect 1 'SIGABRT in exercise' replay printing.scn --node ./fortified.so
finish
