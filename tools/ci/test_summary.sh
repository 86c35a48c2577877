#!/bin/sh
# test_summary.sh [--allow FILE] LOG... - lists the failed tests in these logs of meson (testlog.json) with their last lines, and the
# skipped ones. Ends with "N passed, N failed, N skipped". Exits with 1 if a test failed, or if none passed.
#
# A test skips by exiting with 77 after the line "skipped: REASON". With --allow, a skip counts as a failure unless FILE has the
# line "TEST: REASON". Depending on its version, meson names a test "PROJECT:SUITE / TEST" or "SUITE - PROJECT:TEST".
set -eu
allowed=/dev/null is_strict=false
if [ "$1" = --allow ]; then
    allowed=$2 is_strict=true
    shift 2
fi

summary=$(jq --slurp --raw-output --rawfile allowed "$allowed" --argjson is_strict $is_strict '
    def lines: [.stdout, .stderr | values | split("\n")[] | select(. != "" and (startswith("cpu seconds: ") | not))];
    def reason: [lines[] | select(startswith("skipped: "))[9:]] | last // "no reason given";
    def ending: lines[-12:] | map("\n    " + .[:200]) | join("");
    def count(outcome): map(select(.outcome == outcome)) | length;
    map((.name | sub(".* / |^(\\S+ - )?\\S+:"; "")) as $name
        | if .result == "OK" or .result == "EXPECTEDFAIL" then {outcome: "passed"}
          elif .result != "SKIP" then {outcome: "failed", line: "FAILED   \($name) (\(.result))\(ending)"}
          else "\($name): \(reason)" as $skip
            | if $is_strict and ($allowed | split("\n") | index([$skip]) | not)
              then {outcome: "failed", line: "FAILED   \($skip) (this skip is not allowed)"}
              else {outcome: "skipped", line: "skipped  \($skip)"} end
          end)
    | (.[].line | values), "\(count("passed")) passed, \(count("failed")) failed, \(count("skipped")) skipped"' "$@")
printf '%s\n' "$summary"
printf '%s\n' "$summary" | tail -n 1 | grep -q '^[1-9][0-9]* passed, 0 failed,'
