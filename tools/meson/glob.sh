#!/bin/sh
# glob.sh [BUILD] - prints the files that the build registers by directory: unit tests and their support files, test scripts, topics,
# adapters, and the patches of mutants. A script or a topic is followed by its header lines, such as "suite:all" or "also:tiny".
#
# Meson does not notice a change of this list. With BUILD, the script therefore compares the list with the one that BUILD was
# configured with. If they differ, it makes the next ninja configure again, and fails.
set -eu
build=${1:+$(realpath "$1")}
CDPATH='' cd -- "$(dirname -- "$0")/../.."
export LC_ALL=C

list() {
    printf '%s\n' fuzz/*mutants/*.patch sim/*/*/tests/*.c sim/check/properties/*/tests/*.c reports/tests/*.c
    printf '%s\n' adapters/*/needs
    sdks=$(find sdk -path 'sdk/*/tests/run.sh') # A pipeline would hide a failure.
    printf '%s\n' "$sdks" | sort
    tests=$(awk 'FNR == 1 { printf "%s%s", separator, FILENAME; separator = "\n" }
        /^# (suite|also): / { printf " %s%s", $2, $3 }
        END { print "" }' tests/*/*.sh tests/*/*/TOPIC)
    printf '%s\n' "$tests" | grep -vE '/lib\.sh|^tests/(digests|install|source)/'
}

if [ -z "$build" ]; then
    list
elif ! list | diff "$build/glob.txt" -; then
    touch "$build/meson-private/coredata.dat"
    echo "$build lacks these changes of the test files; run ninja again"
    exit 1
fi
