#!/bin/sh
# timed.sh COMMAND... - runs a test, and ends its standard error with "cpu seconds: N", which includes all its children.
"$@"
status=$?
# In a pipeline, `times` would measure a subshell.
file=$(mktemp) && times >"$file" && awk -F '[ms]' 'NR == 2 { printf "\ncpu seconds: %.2f\n", 60 * ($1 + $3) + $2 + $4 }' "$file" >&2
rm -f "$file"
exit $status
