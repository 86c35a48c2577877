#!/bin/sh
# fuzz_libfuzzer.sh RAFTSIM - `fuzz` with the real libFuzzer: its options, instrumented libraries, old corpora, and docs/topics/fuzzing.md.
# suite: full
# shellcheck source=tests/fuzzing/lib.sh
. "$(dirname "$0")/lib.sh"
require cargo go jq

# Both targets grow a corpus from nothing, and obey --nodes. A plan replays as it ran.
exits 0 fuzz --time 2s --nodes 2 --machine bank corpus
matches out '^[1-9][0-9]* passed, 0 failed'
equal "$(head -qn 2 corpus/choices/* | sed 's/^\(raftsim-bytes 3\) [^ ]*/\1/' | sort -u | xargs)" "2..2 raftsim-bytes 3 raft+bank" "the plans"
equal "$(grep -ho '^cluster [0-9]*' corpus/actions/* | sort -u)" "cluster 2" "the edited scenarios"
expect 0 "1 passed" replay "$(find corpus/choices -type f | head -n 1)"

# The summary claims only what the targets have counted, and the rules of the paper pass a design that others reject.
expect 0 "held: election safety" fuzz --time 2s --nodes 3 --node hosted:raft
expect 0 "not checked: election safety (no leader was seen with a rival" fuzz --time 2s --nodes 1 --set spares=0 --node hosted:raft
PYTHONPATH=$root/tests python3 -m support.nodes "$root/tests/checks/paper_set" pre_vote_in_vote unusual.so
expect 3 "suspect vote-once" fuzz --node ./unusual.so --no-shrink
exits 0 fuzz --node ./unusual.so --time 3s --check paper
# If a crash hides the change of the vote, the leader seems to lack that vote.
expect 0 "ignored signatures: vote-once/vote-changed" fuzz --node ./unusual.so --time 3s --ignore vote-once/vote-changed \
    --ignore election-safety/too-few-votes
exits 0 fuzz "$root/examples/partition.scn" --node ./unusual.so --time 3s --check paper
exits 1 fuzz --node hosted:C05 --check paper
matches out '^violation (committed-durability|leader-completeness|state-machine-safety) '

# The saved run of a finding has the settings and the checks.
expect 1 "violation state-machine-safety" fuzz --node mutant:R01 --nodes 4 --set batch-max=3 --check state-machine-safety --no-shrink
saved="raftsim-out/R01-fuzz-state-machine-safety.run"
equal "$(gzip -dc <$saved | grep -E '^(check|nodes|batch-max) ' | head -n 3 | xargs)" "check state-machine-safety nodes 4 batch-max 3" "$saved"
expect_json 1 'finding.check == "state-machine-safety"' replay $saved

# Known and repeated violations do not stop the fuzzer. Each signature is reported once.
"$raftsim" list checks | sed -n 's,^\([a-z][a-z-]*\) .*,\1/* | any,p' >known
exits 0 fuzz --node mutant:R01 --time 1s --known known
matches out '^[1-9][0-9]* passed, 0 failed, [1-9][0-9]+ known'
exits 1 fuzz --node mutant:R01 --time 2s --keep-going --no-shrink
matches out '^[0-9]+ passed, [1-9][0-9]+ failed'
equal "$(grep -c '^  explain: ' out)" "$(grep -c '^failed: ' out)" "the reported findings"
[ "$(grep -c '^failed: ' out)" -gt 1 ] || fail "--keep-going found only one signature"

# The unedited corpus of each release runs, and grows by plans.
for release in 51d4a56 f9b74b4 2ea235f; do
    cp -r "$root/tests/compat/released/$release/corpus" $release
    # shellcheck disable=SC2046 # The names are words.
    command_exits 0 "$(dirname "$raftsim")/fuzz/fuzz_cluster" $(find $release -type f ! -path '*/actions/*')
    has err "raftsim-totals 2 0 "
    exits 0 fuzz --time 1s $release
    head -qn 1 $release/choices/* >heads
    matches heads "^raftsim-bytes [12] "
    matches heads "^raftsim-bytes 3 "
done
for release in 3a06f157 97df766b; do
    cp -r "$root/tests/compat/released/$release/corpus" $release
    command_exits 0 "$(dirname "$raftsim")/fuzz/fuzz_cluster" --request=1..5 $release/choices/*
    has err "raftsim-totals 2 0 "
    command_exits 0 "$(dirname "$raftsim")/fuzz/fuzz_actions" $release/actions/*
    has err "raftsim-totals 2 0 "
done

# is_guided LIBRARY - the program loads the library without a warning, and libFuzzer gets its counters.
is_guided() {
    exits 0 fuzz --node "$1" --time 4s
    is_empty err
    command_exits 0 "$(dirname "$raftsim")/fuzz/fuzz_cluster" "--node=$1" -runs=50
    matches err "DONE +cov: [1-9][0-9]+ "
}
CC=$clang library "$root/examples/minimal/minimal.c" usual.so -fsanitize=fuzzer-no-link
is_guided ./usual.so
exits 0 new-node rust rust
sed -n '/^export RUSTFLAGS/,/^cargo/p' "$root/docs/topics/fuzzing.md" >rust/build.sh
(cd rust && sh -e build.sh 2>log) || fail "the documented Rust build fails: $(cat rust/log)"
is_guided rust/target/*/debug/libnode.so

# In Go, only the named packages have counters: the template has a few hundred, and the standard library would add many thousands.
exits 0 new-node go go
grep '^go build -tags raftsim_fuzz' "$root/docs/topics/fuzzing.md" >go/build.sh
(cd go && GOFLAGS=-trimpath sh -e build.sh 2>log) || fail "the documented Go build fails: $(cat go/log)"
is_guided go/libnode.so
matches err 'inline 8-bit counters\):(.*,)? [0-9]{3} \['
# With goroutines, the counters of the library work, and change no run.
expect 0 hashicorp-raft.fuzz.so adapters build hashicorp-raft --fuzz
exits 0 adapters build hashicorp-raft
set -- --known "$root/adapters/hashicorp-raft/known.txt" --seeds 1..10 --no-shrink
exits 0 run --node build/adapters/hashicorp-raft.so "$@" --format json
expect_json 0 "summary.digest == \"$(query summary.digest)\"" run --node build/adapters/hashicorp-raft.fuzz.so "$@"
command_exits 0 "$(dirname "$raftsim")/fuzz/fuzz_cluster" --node=build/adapters/hashicorp-raft.fuzz.so '--accept=*' -runs=20
matches err "DONE +cov: [0-9]{4} "
exits 0 fuzz --node build/adapters/hashicorp-raft.fuzz.so --known known --time 3s

# The nodes of a library with threads share its counters, and a crash of one is a finding with its stack.
CC=$clang library "$root/tests/threads/nodes/exercised_node.c" threaded.so -O0 -fsanitize-coverage=inline-8bit-counters,pc-table \
    -D_GNU_SOURCE -I"$root/sdk/c/include" "$root/tests/threads/nodes/failing_exercise.c"
is_guided ./threaded.so
(export CASE=recurse && expect 1 "stack overflow in ping" fuzz --node ./threaded.so --no-shrink)

# A library without counters gets a warning, and its crash is a finding.
build_node traps_at_commit dying.so
expect 1 "aborted SIGILL" fuzz --node ./dying.so --no-shrink
has err "warning: ./dying.so has no coverage counters"

# The targets confine the node.
(_nodes=$root/tests/nodes/confinement && build_node attempts)
echo untouched >precious
command_exits 1 env WHEN=election CALL=unlink TARGET=precious PORT=1 MUST_WORK=1 "$raftsim" fuzz --node ./attempts.so --no-shrink
prints 'raftsim lets it change no real file'
has precious untouched

# libFuzzer's own limit of memory would fail this node, which a campaign passes.
build_node maps_gigabytes
expect 0 "0 failed" fuzz --node ./maps_gigabytes.so --time 4s -j 1

check_pages fuzzing
finish
