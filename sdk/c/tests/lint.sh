#!/bin/sh
# lint.sh RAFTSIM - runs clang-tidy on the C SDK, its template and its tests.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
# A test uses assert() for its side effects, and the fake host ignores its own address.
for file in template/node.c tests/test_sdk.c ../tests/fake_host.c ../tests/event_driver.c; do
    case $file in
    *tests/*) checks='-bugprone-assert-side-effect,-misc-unused-parameters,-clang-analyzer-*' defines=-D_GNU_SOURCE ;;
    *) checks='' defines='' ;;
    esac
    succeeds "${CLANG_TIDY:-clang-tidy-22}" --quiet --header-filter=sdk/c/ --checks="$checks" "$sdk/$file" -- \
        -std=c23 $defines -I"$root/include" -I"$root/sdk/tests" -I"$sdk/include" -I"$root/sim"
done
succeeds shellcheck "$sdk/raftsim-test"
finish
