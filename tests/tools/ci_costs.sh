#!/bin/sh
# ci_costs.sh RAFTSIM - successive commits run every test and every case of .ci/rotation, and CI names a test that has become slow.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq pytest

printf '%s\n' '# a comment' 'a b c' '' 'topic 2' >rotation
share() { printf '%s\n' a b c other topic | "$root/tools/ci/rotation.sh" rotation "$1" | paste -sd ' '; }
equal "$(share 6), $(share 7), $(share 8)" "a other topic, b other topic, c other topic" "the shares"
command_exits 1 "$root/tools/ci/rotation.sh" rotation 1
prints "there is no long test topic"

cases() { ROTATION=$1 pytest --collect-only --quiet "$root/tests/faults/torn_writes" | grep ::; }
cases '' >all
{ cases 10 | tee half && cases 11; } | sort >both
equal "$(cat both)" "$(sort all)" "the cases of two commits"
[ "$(wc -l <half)" -lt "$(wc -l <all)" ] || fail "a commit runs every case"

result() { printf '{"name": "%s", "stderr": "text\\ncpu seconds: %s\\n"}\n' "$1" "$2"; }
{
    result 'cli - raftsim:quick' 4.9 && result 'cli - raftsim:grown' 6.2 && result 'cli+long - raftsim:long' 29
    result 'cli+long - raftsim:longer' 31 && result 'cli+long - raftsim:b' 100 && result 'cli+long - raftsim:topic' 40
    echo '{"name": "a step"}'
} >log
command_exits 0 "$root/tools/ci/slow_tests.sh" rotation log
equal "$(cut -d : -f 1 out | tr -s ' ' | paste -sd ,)" "slow topic,slow longer,slow grown" "the slow tests"
prints "grown: 6 CPU seconds, but its limit is 5"
finish
