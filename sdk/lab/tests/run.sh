#!/bin/sh
# run.sh RAFTSIM - `raftsim lab` passes the wrapped sample Raft, finds the bugs that are injected into it, and explains what
# it cannot build. Each solution costs two links of a Go library, so most of them need FULL=1.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require go cc jq

if is_full; then seeds=30; else seeds=10; fi

# solution NAME EDITION [PATCH]... - see assemble.sh.
solution() { succeeds "$sdk/tests/assemble.sh" "$@"; }

# finds SIGNATURE EDITION PATCH - the default campaign finds the bug within 1,000 seeds. The scenario has at most 40 lines, and it and
# the printed command reproduce the finding.
finds() {
    rm -rf buggy raftsim-out
    solution buggy "$2" "$3"
    expect 1 " explain $1" lab buggy/src -j 1 --seeds 1..1000 --recheck --check "all,${1%%/*}"
    prints "(edition $2)" "n1 is peer 0"
    cp out report
    sed '1,/^  shrunk scenario:/d; /^  [^ ]/,$d' report >printed.scn
    exits 0 fmt printed.scn
    scenario=$(sed -n 's/^  scenario: *//p' report)
    # The campaign limits the time for shrinking, which a busy machine may need.
    if grep -q 'time limit' "$scenario"; then exits 0 shrink "$scenario" -o "$scenario"; fi
    [ "$(grep -cvE '^(# Saved by raftsim|kept )' "$scenario")" -le 40 ] || fail "$3: the scenario has more than 40 lines"
    still_fails "$scenario"
    command_exits 1 sh -c "$(sed -n 's/^  reproduce: //p' report) --no-shrink"
    prints "$1"
}

# has_passed - the last campaign has passed all its seeds at the highest level.
has_passed() { holds "summary | .level == 2 and .runs == $seeds and .findings == 0"; }

# ---- a correct solution, with an installed raftsim ----

(cd "$sdk" && go test -trimpath ./builder ./driver) >out 2>err || { fail "the unit tests fail"; cat out err >&2; }

succeeds "$root/tools/meson/install_data.py" "$work/usr local/share/raftsim"
mkdir "usr local/bin" && cp "$raftsim" "usr local/bin"
solution "my lab" 2026
before=$(find "my lab" "usr local" -printf '%p %T@\n')
command_exits 0 "usr local/bin/raftsim" lab "my lab" -j 1 --seeds 1..$seeds --check-determinism --format json
has_passed
prints "building 6.5840/raft1 (edition 2026) as build/lab/my_lab.so" "testing parts A to D" "heartbeat 100ms" \
    "vote=votedFor, log=log, commit=commitIndex, base=lastIncludedIndex, base-term=lastIncludedTerm"
equal "$(find "my lab" "usr local" -printf '%p %T@\n')" "$before" "the files of the solution and of the installation"
printf 'cluster 3\nmode manual\ntimeout n1\ndeliver n1 -> n2 vote\ndeliver n2 -> n1 vote-reply\nexpect leader n1\n' >vote.scn
expect 0 "n1 -> n2 vote RequestVote{Term:1 OK:false From:0 Data:(len 8)}" replay vote.scn --node build/lab/my_lab.so --trace

# ---- idioms of correct solutions ----

solution idioms 2025 late-vote-args two-saves vote-for-leader sleep-in-make load-in-goroutine length-field first-index
exits 0 lab idioms -j 1 --seeds 1..$seeds --no-shrink --format json
has_passed
prints "base=firstIndex" "the log ends at lastIndex"
lacks err warning
expect 0 "3 passed" replay "$sdk/tests/scenarios" --node build/lab/idioms.so

solution loop 2021 event-loop refused-snapshots old-commands wrapped-snapshots
exits 0 lab loop -j 1 --seeds 1..$seeds --no-shrink --format json
has_passed
prints "building 6.824/raft (edition 2021)" "testing parts A to D"
lacks err warning

# The course's tests accept these signatures.
solution loose 2022 loose-signatures drops-own-vote debug-log
exits 0 lab loose -j 1 --seeds 1..$seeds --no-shrink --check-determinism
prints "testing parts A to D" "$seeds passed"
for text in "not checked" "checks are off"; do lacks out "$text" && lacks err "$text"; done

solution hidden 2025 hidden-own-vote late-requests vote-for-leader prints
exits 0 lab hidden -j 1 --seeds 1..$seeds --no-shrink --format json
has_passed
prints "reading the votes from the RPCs" "votedFor did not hold a candidate's own number"
# What a solution prints appears only in traces.
lacks out "a debug line" && lacks err "a debug line"
exits 0 replay vote.scn --node build/lab/hidden.so --trace
prints "| a debug line on stdout" "| a debug line on stderr"

# ---- bugs, and a fix ----

finds panic/panicked/deadlock 2023 lock
has report "$work/buggy/src/raft/raft.go:"
rm -r buggy && solution buggy 2023
start "$raftsim" lab buggy/src -j 1 --check all,panic # Each set of options has its own list of failures.
wait_for grep -q 'saved failure' background.err
kill -TERM "$pid"
ends_with 130
prints "1 no longer reproduces, 0 still failing, 0 skipped; continuing at seed $(sed -n 's/.* run --seed \([0-9]*\) .*/\1/p' report),"

# ---- the editions without snapshots ----

solution relative 2020 old-tester old-commands seeded-by-clock
exits 0 lab relative -j 1 --seeds 1..$seeds --no-shrink --format json
has_passed
prints "building lab/raft (edition 2018 to 2020)" "testing parts A to C"
lacks err warning

solution gopath 2016 late-term
expect 1 panic/panicked/unelected-leader lab gopath -j 1 --seeds 1..1000 --no-shrink
prints "building lab/raft (edition 2016 or 2017)" "$work/gopath/src/raft/raft.go:"

# ---- inside the solution's directory ----

# The course's files of the sample do not compile, so the list of packages and their files stands in for `go vet` and `go test`.
solution inside 2025 late-term
cd inside/src/raft1 || exit 1
packages() { go list -e -f '{{.ImportPath}} {{.GoFiles}} {{.CFiles}} {{.HFiles}} {{.SysoFiles}}' ../...; }
before=$(packages)
expect 1 "as build/lab/raft1.so" lab -j 1
prints " explain panic/panicked/unelected-leader" "(edition 2025)"
matches out 'it sent [A-Za-z]+ to peer [0-4] in term'
has out "$work/inside/src/raft1/raft.go:$(grep -n '\.Call(' raft.go | cut -d : -f 1))"
has build/lab/.gitignore '*'
equal "$(packages)" "$before" "the packages of the solution"
expect 1 "a saved failure still fails" lab -j 1 --no-shrink
cd "$work" || exit 1

# ---- errors ----

rejects "cannot read the directory 'missing': No such file" lab missing
rejects "found no solution in $work: no Go file declares the function Make" lab --quiet
rejects "--part 'E'" lab "my lab" --part E
rejects "--field 'term=x'" lab "my lab" --field term=x
rejects "unknown option '--upgrade'" lab "my lab" --upgrade raft

mkdir other
printf 'package raft\nfunc Make() {}\n' >other/raft.go
rejects "does not import labrpc" lab other --quiet

solution broken 2025 misspelled-call own-persister-method
printf 'package tester\nfunc (*Persister) Store(state, snapshot []byte) {}\n' >broken/src/tester1/persister.go
expect 2 "raftsim: cannot build $work/broken/src/raft1" lab broken
matches err "broken/src/raft1/raft.go:$(grep -n Sginal broken/src/raft1/raft.go | cut -d : -f 1):[0-9]+: .*Sginal"
equal "$(grep declares err)" \
    "raftsim: $work/broken/src/tester1/persister.go declares Persister.Store, but raftsim replaces or leaves out this file of the course" "the note"

solution changed 2023 snapshot-with-term
expect 2 "cannot call Snapshot, which is a func(int, int, []uint8)" lab changed

solution private 2024 private-fields
printf '%s\n' 'package raft' 'type Persister struct{ raftstate, snapshot []byte }' \
    'func (p *Persister) Save(a, b []byte) { p.raftstate = a; if b != nil { p.snapshot = b } }' >private/src/raft/persister.go
expect 2 "$work/private/src/raft/persister.go declares Persister.raftstate, Persister.snapshot, but raftsim replaces" lab private
prints "use ReadRaftState and ReadSnapshot" "Save in $work/private/src/raft/persister.go differs from the course's"

mkdir tools && ln -s "$(command -v dirname)" tools
command_exits 2 env PATH="$work/tools" "$raftsim" lab "my lab"
prints "'go' is not on the PATH"
command_exits 2 env CC=no-such-compiler "$raftsim" lab "my lab"
prints "needs a C compiler"
is_full || finish

# ---- the other editions, bugs and parts ----

exits 0 run --node build/lab/my_lab.so --nodes 3..5 --seeds 1..200 --no-shrink
exits 0 run --node build/lab/idioms.so --nodes 3..5 --seeds 1..200 --no-shrink
exits 0 run --node build/lab/loop.so --nodes 3..5 --seeds 1..60 --no-shrink --check-determinism
exits 0 run --node build/lab/hidden.so --nodes 3..5 --seeds 1..200 --no-shrink
solution early 2025 early-own-vote
exits 0 lab early -j 1 --seeds 1..100 --no-shrink
finds panic/panicked/unelected-leader 2025 late-term
finds promise-durable/ 2024 persist
finds election-safety/too-few-votes 2025 stale-vote
rm -r buggy && solution buggy 2025
expect 0 "seed 1," lab buggy/src --seed 1
lacks err "saved failure"
exits 0 replay "$scenario" --expect pass

rm -r buggy && solution buggy 2025 slow-heartbeats
expect 1 stability/leader-disrupted lab buggy/src -j 1 --seeds 1..1000 --no-shrink
prints "heartbeat 320ms" "log=log, commit=commitIndex"

# Only a run without clients shows this bug. It is a stall or a disrupted leader, whichever comes first.
rm -r buggy && solution buggy 2025 no-snapshots heartbeats
"$raftsim" lab buggy/src -j 1 --seeds 1..1000 >out 2>err && fail "a leader without heartbeats passes"
matches out '^(suspect stability|stalled progress)'
still_fails "$(sed -n 's/^  scenario: *//p' out)"

# fails TEXT EDITION PATCH... - a campaign has a finding with this text.
fails() {
    _expected=$1
    shift
    rm -rf part && solution part "$@"
    expect 1 "$_expected" lab part -j 1 --seeds 1..1000 --no-shrink --check "$(all_checks)"
}
rm -rf part && solution part 2022 event-loop refused-snapshots half-quorum
expect 1 "without a quorum: of 4 voters" lab part -j 1 --nodes 4 --seeds 1..1000 --no-shrink --check "$(all_checks)"
fails vote-once/vote-changed 2025 early-own-vote reuses-term
# Without a field for the vote, the RPCs show these bugs.
fails "it answers a request from before this election" 2025 hidden-own-vote stale-vote
fails vote-once/vote-changed 2025 hidden-own-vote votes-twice
# Later testers are stricter.
fails state-machine-safety/ 2022 old-commands
fails "applyCh delivered a snapshot that the service did not create" 2023 refused-snapshots
rm -r part

# passes TEXT OPTION... - the solution in `part` passes, and the driver reports the text.
passes() {
    _text=$1
    shift
    expect 0 "$_text" lab part -j 1 --seeds 1..20 --no-shrink "$@"
}
for edition in 2016 2018 cos418 cs350; do
    solution part $edition old-tester
    passes "parts A to C"
    rm -r part
done
for edition in 2018 2020 cos418 cs350; do fails promise-durable/ $edition persist; done
expect 2 "cannot test part D, because snapshots are not part of this edition" lab part --part D
rm -r part
solution part 2023 renamed-snapshot
passes "parts A to C, without snapshots, because the solution has no method Snapshot"
expect 2 "cannot test part D, because the solution has no method Snapshot" lab part --part D
solution part 2023 no-snapshots
passes "parts A to C, without snapshots, because Snapshot saves no snapshot"
prints "not checked: snapshots (part D)"
exits 0 run --node build/lab/part.so --nodes 3..5 --profile load --seeds 1..8 --no-shrink
solution part 2023 no-snapshots no-persistence
passes "parts A and B, without crashes or snapshots, because the solution saves no state"
expect 1 promise-durable lab part -j 1 --part C --no-shrink --check all,promise-durable
solution part 2023 no-snapshots no-persistence sleep-in-make load-in-goroutine
expect 1 promise-durable lab part -j 1 --part C --no-shrink --check all,promise-durable
solution part 2023 no-snapshots no-persistence no-commands
passes "part A, without commands, crashes or snapshots, because Start returns no index"
passes "reading the votes from the RPCs" --field vote=none
solution part 2023 no-snapshots no-persistence no-commands renamed-ok
expect 2 "cannot test elections, because the RPCs do not show the votes" lab part --field vote=none

# ---- fields that cannot be identified ----

solution part 2023 renamed-commit
passes "level 1 of 2, because no field is named like 'commit'"
passes "commit=safe" --field commit=safe
lacks err warning
expect 2 "--field commit=sure: expected one of: me, " lab part --field commit=sure
solution part 2023 vote-with-term
passes "votedFor may hold the vote of an earlier term, as votedForTerm suggests"
solution part 2023 length-field renamed-length
passes "level 1 of 2, because log kept the entries after a conflict"
solution part 2023 sleep-in-get-state
passes "level 0 of 2, because GetState waits"

# ---- a solution that fails in the trial run, or breaks a rule of the interface ----

# breaks TEXT PATCH - a campaign finds that the patched solution breaks this rule.
breaks() { fails "$1" 2023 "$2"; }
breaks "no RPC handler Raft.RequestVote" handler-with-result
prints "returns a result, which labrpc does not allow; raftsim replaces the course's labrpc"
breaks "no RPC handler Raft.Vote" unknown-method
prints "failed to elect a leader in a trial run" "level 0 of 2"
solution part 2023 sends-nothing
expect 3 "failed to elect a leader in a trial run: no peer sent an RPC in 30s" lab part --seed 1 --no-shrink
# Each request is repeated forever. The campaign's seed either stalls or is cut off, and both exit with 3.
solution part 2023 repeats-requests
expect 3 "in a trial run: its peers sent more than 10000 RPCs in a second" lab part --seed 1 --profile calm --time 1s --no-shrink
breaks "cannot encode" unregistered-type
breaks "start blocks" apply-in-make
breaks "Start returned index" wrong-start-index
breaks "but indexes start at 1" zero-command-index
breaks "with SnapshotIndex" wrong-snapshot-index
breaks "applyCh delivered a snapshot that the service did not create" empty-snapshot
prints "raftsim replaces $work/part/src/raft/persister.go" panic/panicked/service.install:-applyCh-delivered
breaks "the persister holds a snapshot that" saves-wrong-snapshot
finish
