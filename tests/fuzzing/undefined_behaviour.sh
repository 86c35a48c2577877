#!/bin/sh
# undefined_behaviour.sh RAFTSIM - a report of UBSan is a finding without a compiler flag, wherever a sanitized node can run.
# suite: all
# shellcheck source=tests/fuzzing/lib.sh
. "$(dirname "$0")/lib.sh"
require gcc jq python3
unset UBSAN_OPTIONS
runtime=$(dirname "$("$clang" -print-file-name="libclang_rt.ubsan_standalone-$(uname -m).so")")

edit "$root/sdk/c/template/node.c" wrong.c 's/^static void compact(void \*node) {$/& volatile int number = 2147483647; number++;/'
echo 'void exercise(void) { volatile int number = 2147483647; number++; }' >exercise.c
printf '%s\n' '#include <unistd.h>' 'int main(void) { sleep(1); exercise(); pause(); }' | cat exercise.c - >server.c
printf '%s\n' 'server = ./server' 'client = ./probe wait' 'election-timeout = 1s' >test.server
printf '%s\n' 'cluster 1' 'run 3s' >wait.scn
gcc -w -pthread "$root/tests/executables/programs/probe.c" -o probe

for CC in "$clang" gcc; do
    set -- -fsanitize=undefined
    [ "$CC" = gcc ] || set -- "$@" -shared-libsan "-Wl,-rpath,$runtime"

    # The signature names the function, and the finding shrinks.
    library wrong.c wrong.so -I"$root/sdk/c/include" "$@"
    signature='.signature == "aborted/SIGABRT/compact"'
    expect_json 1 "finding | $signature and (.assertion | test(\"signed-integer-overflow wrong.c:\"))" run --node ./wrong.so --seeds 1..50
    grep -v '^expect' "$(query finding.scenario)" >shrunk.scn
    expect_json 1 ".[0] | $signature" replay shrunk.scn --node ./wrong.so
    expect_json 1 "finding | $signature" fuzz -j 1 --node ./wrong.so --time 60s --no-shrink

    # The user's other options still count.
    export UBSAN_OPTIONS=halt_on_error=0:print_stacktrace=1
    expect 1 '#1 ' run --node ./wrong.so --seeds 1..50 --no-shrink
    echo 'signed-integer-overflow:wrong.c' >suppressions
    UBSAN_OPTIONS=suppressions=$PWD/suppressions
    exits 0 run --node ./wrong.so --seeds 1..5
    unset UBSAN_OPTIONS

    library exercise.c threads.so "$root/tests/threads/nodes/printing_node.c" "$@"
    expect_json 1 '.[0].signature == "panic/panicked/abort-in-exercise"' replay wait.scn --node ./threads.so

    [ "$(uname -m)" = x86_64 ] || continue
    "$CC" -fsanitize=undefined server.c -o server
    expect 1 'exits with SIGABRT' replay wait.scn --node test.server
    prints 'server.c:1:'
done

# A node in a process of its own loads a sanitized library.
library exercise.c exercise.so -fsanitize=undefined
exits 0 new-node python sample
sed -i "s|^    def compact(self) -> None:\$|&\n        __import__('ctypes').CDLL('$PWD/exercise.so').exercise()|" sample/node.py
export UBSAN_OPTIONS=halt_on_error=0
expect 1 'signed integer overflow' replay shrunk.scn --node sample/node.py
finish
