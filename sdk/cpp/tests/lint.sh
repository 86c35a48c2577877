#!/bin/sh
# lint.sh RAFTSIM - runs clang-tidy on the C++ SDK, its template and its test.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
# These checks are about taste, or forbid what the Itanium ABI and host.h prescribe: a reserved name, and a global.
checks=-misc-const-correctness,-misc-non-private-member-variables-in-classes,-performance-enum-size,-cert-err58-cpp
checks="$checks,-bugprone-reserved-identifier,-misc-multiple-inheritance,-clang-analyzer-*"
for file in template/node.cpp threads/template/node.cpp tests/test_sdk.cpp; do
    succeeds "${CLANG_TIDY:-clang-tidy-22}" --quiet --header-filter=sdk/cpp/ --checks="$checks" "$sdk/$file" -- \
        -std=c++23 -I"$root/include" -I"$root/sdk/c/include" -I"$sdk/include" -I"$root/sdk/tests" \
        -I"$root/sim"
done
finish
