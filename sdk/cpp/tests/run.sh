#!/bin/sh
# run.sh RAFTSIM - tests the C++ SDK and its template.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require c++ make
node=./libnode.so source=node.cpp build=make runner='make test'

link_with_fake_host c++ test_sdk -std=c++17 -I"$root/sdk/c/include" -I"$sdk/include" "$sdk/tests/test_sdk.cpp"
succeeds ./test_sdk

accept_template

# An exception of the standard library has the backtrace of its throw, which starts in that library.
apply_patch panic --output=panic.cpp
succeeds c++ -std=c++17 -shared -fPIC -Iinclude panic.cpp -ldl -o panic.so
exits 1 run --node ./panic.so --no-shrink
exits 1 replay --trace raftsim-out/panic.so-*.run
prints 'std::out_of_range' 'libstdc++.so' 'panic.so(+0x'

if is_full; then
    require cmake
    succeeds cmake -S "$sdk" -B "$work/sdk" -DCMAKE_INSTALL_PREFIX="$work/prefix"
    succeeds cmake --install "$work/sdk"
    cat >CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 4.4)
project(node LANGUAGES CXX)
find_package(raftsim_sdk REQUIRED)
add_library(node MODULE node.cpp)
target_link_libraries(node PRIVATE raftsim::sdk)
END
    succeeds cmake -B build -DCMAKE_PREFIX_PATH="$work/prefix"
    succeeds cmake --build build
    succeeds env RAFTSIM_SEEDS=1..5 "$work/prefix/bin/raftsim-test" build/libnode.so
fi
finish
