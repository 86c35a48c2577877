#!/bin/sh
# explore_memory.sh RAFTSIM - the model checker loses no state when the system refuses memory. Sanitizers cannot start with such limits.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq prlimit
set -- explore --nodes 4 --timeouts 1 --crashes 1
reached() { query 'records("exploration")[0] | {depth, states, scenes, moves}'; }

# The search is resumed with 1 MB more each time, until it completes.
megabytes=100
until timeout -s KILL 60 prlimit --as=$((megabytes * 1024 * 1024)) "$raftsim" "$@" --continue short.search >>log 2>&1; do
    status=$?
    [ $status -eq 3 ] || [ $status -eq 5 ] || fail "exit status $status with $megabytes MB"
    [ $((megabytes += 1)) -le 400 ] || { fail "the search does not complete in 400 MB"; break; }
done
has log "reached its memory limit"
exits 0 "$@" --format json
whole=$(reached)
exits 0 "$@" --format json --continue short.search
equal "$(reached)" "$whole" "a search that ran out of memory"
finish
