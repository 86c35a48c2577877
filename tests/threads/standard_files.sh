#!/bin/sh
# standard_files.sh RAFTSIM - std::filesystem, the file streams of C++ and Rust's std::fs give a node with threads the same results
# as the real kernel.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require "${CXX:-c++}" rustc
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

${CXX:-c++} -c -fPIC -std=c++23 "$nodes/standard_files.cpp" -o cpp.o
behaves_as_on_linux shared "${CXX:-c++}" cpp.o
behaves_as_on_linux static "${CXX:-c++}" cpp.o -static-libstdc++ -static-libgcc
rustc --edition 2024 --crate-type cdylib "$nodes/standard_files.rs"
behaves_as_on_linux rust "${CC:-cc}" -Wl,--no-as-needed "$work/libstandard_files.so"
finish
