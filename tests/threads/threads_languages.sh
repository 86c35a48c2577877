#!/bin/sh
# threads_languages.sh RAFTSIM - the standard libraries of C++20 and Rust work on the runtime, both ways of linking give the same
# runs, and gdb stops in a node's code.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require c++ rustc gdb

c++ -std=c++23 -O1 -g -fPIC -I"$root/include" -c "$nodes/cpp_exercise.cpp" || exit 1
exercised shared.so c++ cpp_exercise.o
exercised static.so c++ cpp_exercise.o -static-libstdc++ -static-libgcc
passes_deterministically ./shared.so 4
has_same_digest ./shared.so 4
has_same_digest ./static.so 4
export CASE=exception
for node in shared static; do
    expect 1 "the log is full" run --node ./$node.so --seeds 1..100 -j 1 --no-shrink
    prints "[running]: store::Log::append"
done
unset CASE

rustc --edition 2024 --crate-type staticlib "$nodes/rust_exercise.rs" || exit 1
exercised rust.so "${CC:-cc}" librust_exercise.a -Wl,--gc-sections -Wl,--strip-debug
passes_deterministically ./rust.so 4
has_same_digest ./rust.so 4

# A breakpoint and a crash stop in the node's function, with its variables and callers.
exercised failing.so "${CC:-cc}" -O0 "$nodes/failing_exercise.c"
export CASE=write_nowhere
command_exits 0 gdb -nx -batch -iex 'set debuginfod enabled off' -ex 'set breakpoint pending on' -ex 'break exercise' -ex run \
    -ex 'print exercise_host != 0' -ex continue -ex backtrace --args "$raftsim" replay --no-fork --node ./failing.so second.scn
matches out 'Breakpoint 1, exercise \(name=.*"write_nowhere"\)'
matches out '^[$]1 = 1$'
matches out '^#0 .*write_nowhere .*failing_exercise.c'
matches out '^#2 .*locked_timer'
finish
