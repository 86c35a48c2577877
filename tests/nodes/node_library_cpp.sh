#!/bin/sh
# node_library_cpp.sh RAFTSIM - the headers compile as C++, and a node in C++ that forwards to the naive node gives its digests.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq c++

for header in node.h disk.h blocking.h; do
    echo "#include <raftsim/$header>" >alone.cpp
    c++ -std=c++17 -Wall -Wextra -Wpedantic -Werror -I"$root/include" -fsyntax-only alone.cpp || fail "$header does not compile as C++"
done
library "$root/sim/node/catalog/node_naive.c" naive.o -c
command_exits 0 c++ -shared -fPIC -I"$root/include" "$data/forward.cpp" naive.o -o cpp.so
behaves_like_naive ./cpp.so 100
finish
