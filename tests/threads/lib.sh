# lib.sh - builds the nodes that test the runtime of sim/linux/library. These tests do not run in the build with sanitizers: the runtime and
# its nodes have a C library of their own, and their heaps and stacks are unknown to a sanitizer.
# shellcheck shell=sh
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
nodes=$root/tests/threads/nodes
printf '%s\n' 'cluster 1' 'run 1s' >second.scn

# exercised OUTPUT LINKER ARGUMENT... - builds nodes/exercised_node.c with the sources or objects of an exercise.
exercised() {
    _output=$1 _linker=$2
    shift 2
    _flags="-fPIC -g -w -D_GNU_SOURCE"
    # shellcheck disable=SC2086 # The compilers and the flags are words.
    {
        [ -e exercised_node.o ] || ${CC:-cc} $_flags -I"$root/include" -I"$root/sdk/c/include" -c "$nodes/exercised_node.c"
        $_linker -shared $_flags -I"$root/include" exercised_node.o "$@" -o "$_output"
    } || { fail "$_output does not build"; exit 1; }
}

# passes_deterministically NODE SEEDS - the node completes its exercise, passes, and repeats each run. Sets $digest.
passes_deterministically() {
    expect 0 "the exercise is done" run --node "$1" --seed 1 --steps 200 --trace --no-shrink
    expect_json 0 "summary.runs == $2" run --node "$1" --seeds "1..$2" --steps 500 --check-determinism --no-shrink -j 2
    digest=$(query summary.digest)
}

# has_same_digest NODE SEEDS - another process, with one worker, has the digest of passes_deterministically.
has_same_digest() { expect_json 0 "summary.digest == \"$digest\"" run --node "$1" --seeds "1..$2" --steps 500 -j 1; }

# check_failures NODE - the node of nodes/failing_exercise.c reports each case with this kind, message and stack.
check_failures() {
    while IFS='|' read -r CASE _kind _message _stack; do
        export CASE
        expect 1 "$_message" replay --node "$1" second.scn
        prints "$_kind" "$_stack"
        case $CASE in *-*) ;; *) prints "[sleep]: bystander" ;; esac
    done <<'END'
write_nowhere|SIGSEGV in write_nowhere|a thread crashes with SIGSEGV|(timer) [running]: write_nowhere
call_nowhere|SIGSEGV in call_nowhere|a thread crashes with SIGSEGV|[running]: call_nowhere
smash_stack|SIGSEGV in smash_stack|a thread crashes with SIGSEGV|[running]: smash_stack
recurse|stack overflow in ping|exceeds raftsim's limit of 8 MiB|< pong
fail_assertion|assert(zero == 1) in fail_assertion|assertion 'zero == 1' failed|[running]: fail_assertion
give_up|abort in give_up|a thread calls abort()|< exercise
leave|exit in leave|a thread calls exit(3)|[running]: leave
panic|own kind|own text|[running]: panic
relock|deadlock in relock|a thread waits for itself|]: relock
poll_under_lock|busy loop|a million times in one event|[running]: poll_under_lock
unlock_free_mutex|invalid unlock|a mutex that it does not hold|[running]: unlock_free_mutex
free_twice|double free|a block is freed twice|[running]: free_twice
corrupt_heap|corrupt heap|has overwritten the record of a thread|[sleep]: bystander
cancel|unsupported call: pthread_cancel|ask the thread to return|[running]: cancel
start-blocks|call blocks|does not return within a minute|(start) [sleep]: locked_start
status-sleeps|status blocks|must not wait|(status) [running]: locked_status
END
}

# use_java_threads - fills the cache of the JVM's threaded mode. Sets $threads_sdk, $jdk, and $javac, which compiles to target/classes.
use_java_threads() {
    threads_sdk=$root/sdk/java/threads
    jdk=$("$threads_sdk/java.sh" --jdk 2>/dev/null) || skip "JDK 25 is not installed"
    command_exits 0 "$threads_sdk/java.sh" --prepare
    # shellcheck disable=SC2034 # The tests use it.
    javac="$jdk/bin/javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -cp target/classes -d target/classes"
}

# java_node FILE ARGUMENT... - writes a program that passes these words to java.sh.
java_node() {
    _file=$1
    shift
    printf '#!/bin/sh\nset -f\nexec "%s" %s\n' "$threads_sdk/java.sh" "$*" >"$_file"
    chmod +x "$_file"
}
