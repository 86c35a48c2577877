#!/bin/sh
# inline_calls.sh RAFTSIM - a system call that a node with threads makes inline, or inside the C library, is a finding that names it.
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
export REAL="$work/real" ATTEMPT=inline
library "$nodes/real_system.c" node.so "$nodes/printing_node.c"
expect 1 'unsupported call: unlink; an inline system call' replay printing.scn --node ./node.so
expect 1 'unsupported call: unlink; an inline system call' run --node ./node.so --seeds 1..4 -j 2
equal "$(cat real)" untouched 'the real file'

# A call that is let through must not turn the trap off, and the trap does not depend on the stack.
edit "$root/examples/machine/leases.c" machine.c \
    's/^const struct machine_impl/THREADED_LIBRARY;\n&/; s/^static size_t apply(.*/void exercise(void);\n&\n    exercise();/'
library machine.c machine.so "$nodes/real_system.c" -include raftsim/threaded.h -D_GNU_SOURCE=
for ATTEMPT in inline-after-qsort inline-after-jump inline-own-stack; do
    echo untouched >real
    expect 1 'unsupported call: unlink; an inline system call' replay printing.scn --node ./node.so
    expect 1 'unsupported call: unlink; an inline system call' run --machine ./machine.so --seed 1 --no-shrink
    [ -e real ] || fail "$ATTEMPT has deleted the real file"
done
for ATTEMPT in inline-constructor inline-destructor; do
    echo untouched >real
    expect 2 'unsupported call: unlink; an inline system call' replay printing.scn --node ./node.so
    [ -e real ] || fail "$ATTEMPT has deleted the real file"
done

ATTEMPT=fortify
expect 1 'SIGABRT in exercise' replay printing.scn --node ./node.so
ATTEMPT=time-zone
expect 1 'the C library makes this system call' replay printing.scn --node ./node.so
finish
