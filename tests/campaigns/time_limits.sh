#!/bin/sh
# time_limits.sh RAFTSIM - --time, Ctrl-C and SIGTERM cut off a run in progress, count the finished seeds, keep the findings, and
# name the slow seed. The slow runs never end, so a limit that does not work makes the test time out.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint

# nodes/slow.h describes the environment variables.
let_nodes_write
build_node slow
set -- run --node ./slow.so --steps 50 --nodes 3 --profile calm --hang-after 1h
key() { LOG=1 "$raftsim" run --node ./slow.so --steps 50 --nodes 3 --profile calm --seed "$1" 2>&1 | sed -n 's/^key //p' | head -n 1; }
fifth=$(key 5) sixth=$(key 6)

# An ordinary timed campaign has no warning about a seed.
expect_json 0 '(records("warning") | all(.kind != "slow-seed")) and (summary | .ended == "time" and .slow_seeds == [])' "$@" --time 1s -j 1

export SLOW="$fifth"
expect 0 "4 passed, 0 failed" "$@" --time 1s -j 1 --continue next --junit junit.xml
matches out '^warning: seed 5 was cut off .*: .* run --seed 5 .*--node ./slow.so'
valid_junit junit.xml
matches junit.xml '<skipped message="warning: seed 5 was cut off .* run --seed 5 '
equal "$(cat next)" 5 "the next seed"

# A campaign that finishes no seed does not pass, and neither does its merge.
expect_json 3 '(records("error") | map(.kind)) == ["time"] and (summary | .runs == 0 and .slow_seeds == [5])' "$@" --time 1s -j 1 --continue next
equal "$(cat next)" 5 "the next seed"
mv out empty.json
expect 3 "ended early (time), after 0 runs" merge empty.json

# The other worker's seeds count, and are run again after the slow one.
rm next
expect_json 3 'summary | .runs == 5 and .seed_last == 6 and .unfinished == 1 and .ended == "time"' \
    "$@" --seeds 1..6 --time 1s -j 2 --continue next --warnings-as-errors
equal "$(cat next)" 5 "the next seed"

exits 0 "$@" --seeds 1..8 --time 1s -j 2 --shard 1/2 --format json && mv out 1.json
exits 0 "$@" --seeds 1..8 --time 1h -j 2 --shard 2/2 --format json && mv out 2.json
expect 0 "7 passed, 0 failed" merge 1.json 2.json
prints "warning: seed 5 was cut off" "1 of these seeds did not finish"

# The time limit does not hide a hang.
export HANGS=1
expect_json 1 '(finding | .seed == 5 and .kind == "hung") and summary.slow_seeds == []' "$@" --time 1s -j 1 --hang-after 3s --no-shrink
unset HANGS

# A finding that waits for an earlier seed is reported and saved. With so few seeds, each slice has one.
export WRONG="$sixth"
expect_json 1 '(finding | .seed == 6 and .artefact != null) and summary.slow_seeds == [5]' "$@" --seeds 1..6 --time 1s -j 2 --no-shrink
unset WRONG

# stops SIGNAL ARGUMENT... - raftsim gets the signal when a run has slept for long enough to be called slow.
stops() {
    _signal=$1
    shift
    rm -rf asleep run-*
    start "$raftsim" "$@"
    wait_for test -d asleep
    sleep 1.1
    kill "-$_signal" "$pid"
    ends_with 130
}
# The first slice has many seeds. A signal also ends a step that does not return.
export HANGS=1
stops TERM "$@" --seeds 1..1000 -j 1
prints "4 passed, 0 failed" "warning: seed 5 was cut off"
stops INT "$@" --seed 5 --trace --last 5
prints "interrupted" "0 passed, 0 failed"

# The repetition of a finding never ends.
export WRONG="$fifth" FROM=2
stops INT "$@" --seeds 1..1000 -j 1
prints "the wrong seed" "4 passed, 1 failed" "seed 5 was not repeated and saved, because of the interrupt"
stops TERM "$@" --seeds 1..1000 -j 1 --check-determinism
prints "the wrong seed" "4 passed, 1 failed"
rm -r run-*
expect 1 "the wrong seed" "$@" --time 1s -j 1
prints "4 passed, 1 failed" "because of the time limit"
# So does the run that records its actions, or the first one of the shrinker.
for FROM in 3 4; do
    stops TERM "$@" --seeds 1..1000 -j 1
    prints "the wrong seed" "4 passed, 1 failed" "saved run:"
done
rm -r run-*
FROM=4
expect 1 "the wrong seed" "$@" --time 1s -j 1
prints "the run was not written as a scenario, because of the time limit"
unset SLOW WRONG FROM HANGS

# A program that never answers is killed with its worker.
cat >mute <<END
#!/bin/sh
echo '{"call":"hello","version":1}' >&4
read -r line <&3 && echo \$\$ >"$work/mute.pid" && while :; do sleep 1; done
END
chmod +x mute
expect 1 "a step does not return" run --node ./mute --time 1s -j 1 --hang-after 3s --no-shrink
# shellcheck disable=SC2317 # wait_for calls it.
is_gone() { ! grep -qs '^State:.[^Z]' "/proc/$1/status"; }
wait_for is_gone "$(cat mute.pid)"
finish
