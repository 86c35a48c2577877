#!/bin/sh
# slow_tests.sh ROTATION LOG... - names the tests in these logs of meson that exceed the CPU time of their suite (tests/meson.build).
# ROTATION has the format of .ci/rotation; a test on a line with others may take longer. The result depends on the machine, so it fails nothing.
set -eu
rotation=$1
shift
jq --slurp --raw-output --rawfile rotation "$rotation" '
    [$rotation | split("\n")[] | select(test("^#| [0-9]+$") | not) | split(" ")[]] as $rotating
    | map((.name | sub(".*:"; "")) as $name | (.name | split(" ")[0] | split("+")) as $suites
        | {$name, seconds: (.stderr // "" | [capture("cpu seconds: (?<s>[0-9.]+)").s | tonumber] | last // 0),
           limit: (if $suites | index("full") then 600 elif $name | IN($rotating[]) then 120 elif $suites | index("long") then 30 else 5 end)}
        | select(.seconds > .limit))
    | unique_by(.name) | sort_by(-.seconds)[] | "slow     \(.name): \(.seconds | round) CPU seconds, but its limit is \(.limit)"' "$@"
