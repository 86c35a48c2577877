#!/bin/sh
# shrink_workers.sh RAFTSIM - a finding of a library shrinks to the same scenario with any number of workers, and whatever happens to
# them. A terminal shows the progress, Ctrl-C keeps the best scenario, and no worker outlives raftsim.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq script

let_nodes_write
build_node cued
search 200 '.check == "promise-durable"' --node ./cued.so
campaign="run --node ./cued.so --seed $seed --out shrunk --check all,promise-durable"

# shellcheck disable=SC2086
exits 1 $campaign -j 1
cp shrunk/*.scn expected.scn
lacks expected.scn 'To continue'
still_fails expected.scn

is_same() { cmp -s shrunk/*.scn expected.scn || fail "$1: $(diff shrunk/*.scn expected.scn)"; }
# shellcheck disable=SC2317 # called by name
is_stopped() { [ -s worker ] && grep -qs '^State:.T' "/proc/$(cat worker)/status"; }
# shellcheck disable=SC2317 # called by name
is_gone() { ! grep -qs '^State:.[^Z]' "/proc/$(cat worker)/status"; }
cue() {
    rm -rf worker shrunk
    : >cue
    export SIGNAL="$1"
}
for stop in $(seq 31); do [ "$(kill -l "$stop")" != STOP ] || break; done

cue 9
# shellcheck disable=SC2086
exits 1 $campaign -j 2
[ -s worker ] || fail "no worker was killed"
is_same "after SIGKILL"

cue "$stop"
# shellcheck disable=SC2086
start "$raftsim" $campaign -j 5
wait_for is_stopped
shrinker=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$(cat worker)/status")
equal "$(children "$shrinker" | wc -l)" 5 "the workers of -j 5"
kill -CONT "$(cat worker)"
ends_with 1
is_same "after SIGSTOP"

# The command `shrink` prints the replays that it has counted.
for jobs in 1 3; do
    exits 0 shrink shrunk/*.run -j "$jobs"
    sed 's/ in [0-9.]* s.*//' err | cat - out >"shrunk-$jobs"
done
cmp -s shrunk-1 shrunk-3 || fail "-j changes shrinking: $(diff shrunk-1 shrunk-3)"

cue "$stop"
# shellcheck disable=SC2086
start "$raftsim" $campaign -j 2
wait_for is_stopped
kill -KILL "$pid"
ends_with 137
wait_for is_gone

cue "$stop"
export raftsim
start script -qec "echo \$\$ >campaign; exec \"\$raftsim\" $campaign -j 1" /dev/null
wait_for is_stopped
wait_for grep -qE 'shrinking: [0-9]+ of [0-9]+ statements, [0-9]+ replays, [0-9]+% of the budget' background.out
kill -INT "$(cat campaign)"
ends_with 130
has shrunk/*.scn 'Shrinking was interrupted'
# The stopped worker has kept the shrinker from adding comments and the expectation, so the replay fails with the finding.
expect 3 'suspect promise-durable' replay shrunk/*.scn
wait_for is_gone
finish
