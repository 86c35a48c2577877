#!/bin/sh
# nondeterminism.sh RAFTSIM - a failure that does not repeat keeps its message and backtrace, gets the right diagnosis, and comes
# with a command that reproduces it, or with none. nodes/flaky.h has the ways in which the node misbehaves.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint python3

let_nodes_write
build_node flaky 'flaky node.so'
set -- run --node './flaky node.so' --steps 20 --profile calm
export FLAKY

# reproduces CODE TEXT - the command of the last finding or scenario exits with the code, and prints the text.
reproduces() {
    command_exits "$1" sh -c "$(query '.[0].again')"
    prints "$2"
}

# ---- state that leaks between runs ----

# The sixth run of a process fails.
FLAKY=count
expect 4 'the pool is exhausted (panic/panicked/stale at step 1); the repetition of this run passed' "$@" -j 1 --junit junit.xml
prints 'at take_buffer' 'diagnosis: state leaks from one run into the next' 'usual causes in C: static or global variables'
matches out '^  reproduce: .* run --seed 6 --after 1\.\.5 '
valid_junit junit.xml
for text in 'type="nondeterminism"' 'the pool is exhausted' panic/panicked/stale 'at take_buffer' 'state leaks' '--after 1..5'; do
    has junit.xml "$text"
done
expect_json 4 'finding | [.kind, .check, .signature, .artefact] == ["nondeterminism", "nondeterminism", "nondeterminism", null] and
    (.original | [.kind, .check, .signature] == ["violation", "panic", "panic/panicked/stale"] and (.text | endswith("exhausted"))) and
    .backtrace == ["at take_buffer", "at start"] and
    (.nondeterminism | .cause == "earlier-runs" and .runs[1].signature == null and .differs_from == 1 and .language == "C" and
        .fresh_reproductions == 0 and .trials == .reproductions)' "$@" -j 1
cp out shard.json
reproduces 1 'the pool is exhausted'
expect 4 'the pool is exhausted' merge shard.json
expect 1 'the pool is exhausted' "$@" --seed 6 --after 1..5 --trace
matches out '^ +1 .*panic'
exits 0 "$@" --seed 6 --after 1..4

# With 32 seeds, each of two workers gets two at a time, and in a shard only every third one.
expect_json 4 'finding.nondeterminism.after | test("^[0-9]+\\.\\.[0-9]+(/3)?$")' "$@" --seeds 1..96 --shard 2/3 -j 2
reproduces 1 'the pool is exhausted'

# Every finding is repeated, also beyond those that would be saved, and none gets a command that was not tested.
expect_json 4 'findings | length == 115 and all(.kind == "nondeterminism" and .backtrace != null) and (.[1:] | all(.again == null))' \
    "$@" --seeds 1..120 -j 1 --keep-going

# Of 36 earlier seeds, one matters.
key() { FLAKY=keys "$raftsim" "$@" 2>&1 | sed -n 's/^key //p' | head -n 1; }
POISON=$(key "$@" --seed 11) VICTIM=$(key "$@" --seed 37) FLAKY=poison
export POISON VICTIM
expect_json 4 'finding | .seed == 37 and .nondeterminism.after == "11"' "$@" -j 1
reproduces 1 'the pool is exhausted'

# A bad access ends only a fresh process, so static variables are not to blame.
FLAKY=memory
expect 4 'diagnosis: the node accesses invalid memory' "$@" -j 1
prints 'fix that crash first'
lacks out 'global variables'

FLAKY=crash
expect_json 4 'finding | .original.signal == "SIGABRT" and (.text | contains("runs <= 2")) and .nondeterminism.after == "1..2"' "$@" -j 1
reproduces 1 'runs <= 2'
expect_json 1 'finding | .kind == "aborted" and .seed == 7' "$@" --seed 9 --after 5..8

# The repetition fails like the worker, but the command of that seed would pass.
for FLAKY in command command-crash command-stall; do
    expect_json 4 'finding | .kind == "nondeterminism" and .again == null and .nondeterminism.fresh_reproductions == 0' "$@" --seeds 1..2 -j 1
done

# The repetition fails too, but differently.
FLAKY=other
printf 'panic/panicked/first | a test\n' >known.txt
expect 4 'the repetition of this run failed with panic/panicked/first at step 1' "$@" -j 1 --known known.txt
matches out 'reproduce: .* --seed 2 --after 1 '

# ---- --check-determinism ----

FLAKY=twice
expect_json 4 'finding | (.text | contains("the first run of this seed passed, and the two differ from step 1 on")) and
    .original.signature == "panic/panicked/stale" and .backtrace[0] == "at take_buffer" and .nondeterminism.cause == "earlier-runs"' \
    "$@" -j 1 --check-determinism
reproduces 4 'the pool is exhausted'
FLAKY=timer
expect_json 4 'finding | (.text | endswith("both passed")) and (has("original") | not)' "$@" -j 1 --check-determinism
reproduces 4 'two runs differ'
# A crash in the second run counts as one run.
FLAKY=crash-twice
expect_json 4 '(finding | .nondeterminism.runs[0].signature == null and .original.kind == "aborted") and summary.runs == 1' \
    "$@" -j 1 --check-determinism

# ---- other causes ----

FLAKY=process
expect 4 'the run differs between fresh processes, from step 1 on; it failed in this way in' "$@" --seed 1
prints 'getpid()'
matches out '^  try \(reproduced it in [1-4] of [3-8] trials\): .* run --seed 1 '
lacks out 'reproduce:'

FLAKY=once
expect_json 4 'finding | .again == null and (.nondeterminism | .cause == "unknown" and .reproductions == 0)' "$@" --seed 1

FLAKY=untraced
expect_json 4 'finding.nondeterminism.cause == "tracing"' "$@" --seed 1
reproduces 4 'the pool is exhausted'

# ---- scenarios ----

printf 'cluster 3\nrun 100ms\n' >open.scn
FLAKY=count
expect_json 4 '.[0] | .original.signature == "panic/panicked/stale" and (.text | endswith("the repetition of this run passed")) and
    .nondeterminism.after == "1..5" and (has("trace") | not)' replay open.scn --node './flaky node.so' --seeds 1..20 -j 1
reproduces 1 'the pool is exhausted'
rm -r process-*
FLAKY=process
expect 4 'the run differs between fresh processes' replay open.scn --node './flaky node.so' --junit junit.xml
lacks out 'reproduce:'
has junit.xml 'try (reproduced it in'

# ---- a program ----

exits 0 new-node python python
apply_patch python_stale_cache --directory python
expect_json 4 'finding | (.backtrace | any(contains("node.py"))) and (.nondeterminism | .language == "Python" and .cause == "earlier-runs")' \
    run --node python/node.py --steps 20 --profile calm -j 1
reproduces 1 'the cache is stale'

# ---- usage ----

rejects '--after needs a single seed' "$@" --after 1
rejects '--export cannot be used with --after' "$@" --seed 2 --after 1 --export out.scn
rejects '--after needs a single scenario and a single seed' replay open.scn --seeds 1..2 --after 1
rejects 'seeds and ranges' "$@" --seed 2 --after 3..1
finish
