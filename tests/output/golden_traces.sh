#!/bin/sh
# golden_traces.sh RAFTSIM [--rewrite] - traces equal the files in data/traces. The first line of each file is its command, and the
# other comment lines say what the trace shows.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# command_of FILE - prints the arguments, which contain no blanks.
command_of() { sed -n '1s/^# raftsim //p' "$1"; }

for golden in "$data"/traces/*.trace; do
    # shellcheck disable=SC2046
    "$raftsim" $(command_of "$golden") 2>/dev/null | grep -E '^ +(step|[0-9]+) +([0-9.]+|time) |^ {19}' >trace
    [ "$(wc -l <trace)" -gt 2 ] || fail "$golden: no trace"
    ! grep -E '^.{121}' trace || fail "$golden: a line is wider than 120 columns"
    grep '^#' "$golden" | cat - trace >now
    [ "${2:-}" != --rewrite ] || cp now "$golden"
    diff -u "$golden" now || fail "$golden is not what its command prints"
done

# A crash within a step is printed before that step.
# shellcheck disable=SC2046
expect_json 0 'records("action") | map(select(.step == 4)) | .[0].action == "crash n3 before end" and .[1].action == "timeout n3"' \
    $(command_of "$data/traces/crash.trace")
finish
