#!/bin/sh
# posix_system.sh RAFTSIM - the locks of streams, trees, invalid flags, mappings, locales, dates and system data give a node with
# threads the same results as on Linux. Its stacks are as large, and its use of freed memory is noticed.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

${CC:-cc} -c -fPIC -w -O0 "$nodes/posix_system.c" -o plain.o
behaves_as_on_linux plain "${CC:-cc}" plain.o -pthread
# The machine's own settings do not reach the node.
${CC:-cc} -c -fPIC -w -O1 -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 -D_FILE_OFFSET_BITS=64 "$nodes/posix_system.c" -o fortified.o
(export TMPDIR="$work" TZ=EST5 LANG=C.UTF-8 LC_ALL=C.UTF-8 && behaves_as_on_linux fortified "${CC:-cc}" fortified.o -pthread)

export CASE KIB
library "$nodes/process_cases.c" cases.o -c -O0 -fno-stack-clash-protection
library cases.o node.so "$nodes/printing_node.c" -O0 -fno-stack-clash-protection
build_node exercised_machine machine.so "-Wl,$work/cases.o"

# says CASE TEXT
says() {
    CASE=$1
    simulate ./node.so "${3:-}"
    has simulated "$2"
}

# ---- stacks ----

for KIB in 2048 2560 8000; do says frame 'the frame fits'; done
for KIB in 8200 16384 20000 102400 512000; do
    expect 1 'stack overflow in use_frame' replay printing.scn --node ./node.so
done
expect 1 'stack overflow in use_frame' run --machine ./machine.so --seeds 1..100 -j 1 --out found

# The site stays that of released known-findings files.
CASE=underscores
expect 1 'abort in exercise' replay printing.scn --node ./node.so
prints '[running]: __engine_evict'

# ---- the heap ----

for CASE in freed freed-aligned; do expect 1 'SIGSEGV in use_after_free' replay printing.scn --node ./node.so; done
CASE=freed-mutex
expect 1 'use after free in lock_after_free' replay printing.scn --node ./node.so
CASE=free-twice
expect 1 'double free' replay printing.scn --node ./node.so

# ---- files ----

says user 'host 1, raftsim, Operation not permitted'
says own-tmp "tmp is the node's own"
printf '%s\n' 'cluster 1' 'set strict-names on' 'run 1s' 'crash n1' 'restart n1' 'run 1s' >crash.scn
says syncfs 'kept 1' crash.scn
finish
