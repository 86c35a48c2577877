#!/bin/sh
# fuzz.sh RAFTSIM - `fuzz` and `detect --method fuzz` drive scripts that behave like libFuzzer targets: they make progress, find bugs
# in both input formats, or fail.
# suite: all
# shellcheck disable=SC2016 # The targets expand what is in single quotes.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require prlimit

# The program looks for the targets and the mutants next to itself.
real_targets=$(dirname "$raftsim")/fuzz
cp "$raftsim" raftsim
ln -s "$real_targets/mutants" "$real_targets/dialects" .
printf '%s\n' '#!/bin/sh' '[ "$1" != fuzz ] || { shift && set -- fuzz -j 1 "$@"; }' "exec '$work/raftsim' \"\$@\"" >one-worker
chmod +x one-worker
raftsim=$work/one-worker
rejects "install clang-22 and libclang-rt-22-dev" fuzz --time 1s
prints "'./dev fuzz'" "'pipx install --force .'"

# The targets of a test build only replay files.
ln -s "$real_targets" fuzz
rejects "without libFuzzer" fuzz --time 1s
rejects "libFuzzer" detect --method swarm,fuzz
command_exits 2 fuzz/fuzz_cluster --build=older
prints "run './dev fuzz' again"
rm fuzz && mkdir fuzz

# target NAME LINE... - writes a target that runs these lines. In them, $prefix is the prefix for findings, and `report NAME`
# reports that file as a finding.
target() {
    name=$1
    shift
    printf '%s\n' '#!/bin/sh' '[ "$1" != -help=1 ] || exit 0' \
        'for word; do case $word in -artifact_prefix=*) prefix=${word#*=} ;; esac; done' \
        'report() { echo "artifact_prefix=x; Test unit written to $prefix$1"; exit 77; }' "$@" >"fuzz/$name"
    chmod +x "fuzz/$name"
}
# passes RUNS INPUTS - prints the line of a target that reports its progress.
passes() { echo "echo '#64 pulse  cov: 9 ft: 9 corp: $2/1Kb exec/s: 9'; echo 'raftsim-totals $1 0 100'"; }
pulse=$(passes 64 7) idle='exec sleep 60'

# Each target gets the options. With --set, no bundled scenario is edited.
target fuzz_cluster "$pulse" 'echo "$*" >plans'
target fuzz_actions "$(passes 32 4)" 'echo "$*" >lists'
expect 0 "96 passed, 0 failed (200 steps" fuzz --time 9s --nodes 4..6 --check vote-once,progress
prints "node raft, random runs of 4..6 nodes, 11 inputs in raftsim-out/corpus/raft" "note: all checks are disabled except"
for file in plans lists; do has $file "--node=raft --request=4..6 --check=vote-once --check=progress"; done
lacks out "held:" # These targets count no case.
expect 0 "only the rules that assume no design" fuzz --time 9s --check paper --warnings-as-errors
for file in plans lists; do has $file --check=paper; done
expect 0 "ignored signatures: vote-once/vote-forgotten" fuzz --time 9s --ignore vote-once/vote-forgotten --ignore log-retention/committed-entry-deleted@at-restart
for file in plans lists; do has $file "--ignore=vote-once/vote-forgotten --ignore=log-retention/committed-entry-deleted@at-restart"; done
expect 0 "224 passed" fuzz --time 9s -j 3
has lists --beside=3
expect 0 "64 passed" fuzz --time 9s --set heartbeat=20ms --machine bank
has plans "--node=raft+bank --request=1..5 heartbeat=20000"
rejects "--set: " fuzz --set election-min=2s --set election-max=1s

# The inputs of a corpus in the first release's layout count. Other files do not, nor inputs that a full disk has left empty.
cp -r "$root/tests/compat/released/51d4a56/corpus" old
echo words >old/README
target fuzz_actions ':'
expect 0 "linked 2 inputs of an older corpus into old/choices" fuzz --time 9s old
equal "$(cd old/choices && echo *)" "any-order random" "the inputs"
lost=0123456789abcdef0123456789abcdef01234567
target fuzz_cluster "$pulse" ": >\"\$1/$lost\""
expect 0 "6 inputs in old" fuzz --time 9s old
[ ! -e old/choices/$lost ] || fail "an empty input was kept"

# A limit on the size of files stands for a disk that becomes full.
target fuzz_cluster ": >\"\$1/$lost\"" 'prlimit --pid $PPID --fsize=0'
{ "$raftsim" fuzz --time 9s old 2>&1; echo "exit $?"; } | cat >out
has out "old: File too large: 1 input"
has out "exit 5"
target fuzz_cluster ': >"${prefix}crash-0"' 'echo "vote-once: n1 votes twice"' 'report crash-0'
expect 5 "crash-0: it is empty" fuzz --time 9s old
prints "vote-once"

# Zero runs are no pass.
target fuzz_cluster "$idle"
expect 3 "inconclusive: no run was completed" fuzz --time 1s
prints "0 passed, 0 failed, 1 error"

target fuzz_cluster ':'
target fuzz_actions 'echo "out of luck"; exit 2'
expect 2 "out of luck" fuzz --time 9s

# The shortest input of each format shows this bug, and becomes a saved run that overwrites no other.
target fuzz_actions "$idle"
saved="raftsim-out/P03-fuzz-promise-durable"
for input in "1 mutant:P03:$saved" "2 abc mutant:P03:$saved-2" "3 abc mutant:P03\n3..5:$saved-3"; do
    target fuzz_cluster "printf 'raftsim-bytes ${input%:*}\n' >\"\${prefix}crash-1\"" 'report crash-1'
    expect 1 "replay ${input##*:}.run" fuzz --time 9s --no-shrink --node mutant:P03 --check all,promise-durable
    expect 3 "suspect promise-durable" replay "${input##*:}.run"
done
printf 'raftsim-bytes 3 abc raft\n5..3\n' >wrong
expect 2 "wrong:2:1: expected a range of nodes" replay wrong

# A library that is instrumented for libFuzzer loads without it. Others cause a warning.
target fuzz_cluster "$pulse"
target fuzz_actions ':'
library "$root/examples/minimal/minimal.c" plain.so -O0
expect 0 "warning: ./plain.so has no coverage counters" fuzz --node ./plain.so
cat >counters.c <<'END'
extern __thread unsigned long __sancov_lowest_stack;
void __sanitizer_cov_8bit_counters_init(char *, char *), __sanitizer_cov_pcs_init(void *, void *);
static char counters[8] __attribute__((section("__sancov_cntrs")));
__attribute__((constructor)) static void init(void) {
    __sanitizer_cov_8bit_counters_init(counters, counters + 8);
    __sanitizer_cov_pcs_init(counters, counters + __sancov_lowest_stack * 0);
}
END
library "$root/examples/minimal/minimal.c" counted.so -O0 counters.c
exits 0 fuzz --node ./counted.so
is_empty err

# n1 is not down, so its restart is skipped, and shrinking removes it.
cat >actions <<'END'
cluster 3
node mutant:M06
mode manual

restart n1
timeout n1
settle
isolate n1
remove n3 via n1
timeout n2
settle
heal
heartbeat n2
settle
calm
END
set -- fuzz --time 9s --node mutant:M06 --check all,configuration
target fuzz_actions 'cp actions "${prefix}crash-2"' 'report crash-2'
expect 1 "suspect configuration" "$@"
prints "replay raftsim-out/M06-fuzz-configuration.scn --expect pass" "64 passed, 1 failed"
lacks raftsim-out/M06-fuzz-configuration.scn restart
expect 3 "suspect configuration" replay raftsim-out/M06-fuzz-configuration.scn --expect pass

# After a known finding the fuzzer restarts, without the copy of that input in its corpus.
echo "configuration/* | accepted" >known
target fuzz_actions 'echo "$*" >lists' '[ -e "$1/bad" ] || exit 0' 'cp "$1/bad" "${prefix}crash-3"' 'report crash-3'
cp actions old/actions/bad
expect 0 "64 passed, 0 failed, 1 known" "$@" --known known old
has lists "--accept=configuration/*"
cmp actions old/failing/crash-3 || fail "an input of the corpus was lost"
target fuzz_cluster 'echo "raftsim-accepted 0 configuration/any"'
expect 3 "inconclusive: every run ended in a known finding" "$@" --known known old
echo "vote-once/* | another bug" >known
cp actions old/actions/bad
target fuzz_cluster "$pulse"
expect 1 "suspect configuration" "$@" --known known --no-shrink old

# Both the program and a real target test the conditions of an entry.
echo "configuration/* | accepted | | when membership-change, voters>=2" >known
cp actions old/actions/bad
expect 0 "64 passed, 0 failed, 1 known" "$@" --known known old
has lists "--accept=configuration/* --when=membership-change, voters>=2"
echo "configuration/* | another bug | | when corruption" >known
cp actions old/actions/bad
expect 1 "known:1 needs 'corruption'" "$@" --known known --no-shrink old
command_exits 0 "$real_targets/fuzz_actions" --node=mutant:M06 '--accept=configuration/*' --when=corruption \
    '--accept=configuration/*' --when=membership-change actions
prints "raftsim-accepted 1 configuration/"
command_exits 134 "$real_targets/fuzz_actions" --node=mutant:M06 '--accept=configuration/*' --when=corruption actions
command_exits 2 "$real_targets/fuzz_actions" --when=crash actions

# A run continues past a harmless finding: in a real target, and when the program replays and saves its input.
printf '%s\n' 'cluster 1' 'spare n2' 'node hosted:C15' 'mode manual' 'set disk manual' 'timeout n1' settle 'add learner n2' \
    'settle {n2}' 'deliver n2 -> n1' 'deliver n1 -> n2' >harmless
printf '%s\n' 'crash n1' 'restart n1' 'timeout n1' 'sync n1' | cat harmless - >harmful
for case in harmless:0 harmful:134; do
    command_exits "${case#*:}" "$real_targets/fuzz_actions" --node=hosted:C15 --request=1..1 --check=commit-quorum --check=leader-completeness \
        '--accept=commit-quorum/*' --harmless "${case%:*}"
    prints "raftsim-harmless 0 commit-quorum/too-few-copies"
done
prints "raftsim-signature leader-completeness/"
command_exits 2 "$real_targets/fuzz_actions" --harmless actions
echo "commit-quorum/* | accepted | | harmless" >early
target fuzz_actions 'echo "$*" >lists' 'echo "raftsim-harmless 0 commit-quorum/too-few-copies"' 'cp harmful "${prefix}crash-5"' 'report crash-5'
for option in --no-shrink --verbose; do
    expect 1 "violation leader-completeness" fuzz --time 9s --node hosted:C15 --check commit-quorum,leader-completeness --known early $option
    prints "known: 1 x commit-quorum/*"
    command_exits 1 sh -c "$(sed -n 's/^  reproduce: //p' out)"
    prints "violation leader-completeness"
done
has lists "--accept=commit-quorum/* --harmless"

# An interrupt is no error.
target fuzz_actions 'kill -INT $PPID' "$idle"
expect 130 " 0 failed, interrupted (" "$@"

# With --keep-going it also restarts after a new finding, which is reported once.
target fuzz_actions 'echo "$*" >lists' '[ ! -e twice ] || exit 0' '[ ! -e once ] || : >twice' ': >once' 'cp actions "${prefix}crash-4"' \
    'report crash-4'
expect 1 "64 passed, 2 failed" "$@" --keep-going --no-shrink
prints "failed: 2 x suspect configuration/"
equal "$(grep -c '^suspect' out)" 1 "the reports"
has lists "--accept=configuration/"
equal "$(ls raftsim-out/corpus/mutant-M06/failing)" "" "the failing inputs"

# A real target survives a violation, and saves the first input of its signature. The program reports that, and starts no other target.
command_exits 0 "$real_targets/fuzz_actions" --node=mutant:M06 --keep-going actions actions
prints "raftsim-saved violation-" "raftsim-accepted 0 configuration/"
cmp actions violation-* || fail "the saved input differs"
target fuzz_actions 'echo "$*" >>starts' 'for i in 6 7; do cp actions "${prefix}violation-$i"; echo "raftsim-saved ${prefix}violation-$i"; done' \
    'echo "raftsim-accepted 0 $(cat signature)"'
sed -n 's/^raftsim-signature //p' err >signature
expect 1 "64 passed, 3 failed" "$@" --keep-going --no-shrink
equal "$(grep -c '^suspect' out) $(grep -c -e --keep-going starts)" "1 1" "the reports and the starts"

sed -i 's/mutant:M06/raft/' actions
target fuzz_actions 'cp actions "${prefix}crash-4"' 'report crash-4'
expect 4 "crash-4: not reproduced" fuzz --time 9s

# The target's own report of a failure is kept if the replay passes.
target fuzz_actions 'cp actions "${prefix}crash-5"' 'echo "vote-once: n2 votes twice"' 'echo "raftsim-signature vote-once/second-vote"' \
    'echo "raftsim-detail step 31: n2 voted for n1"' 'report crash-5'
expect 4 "failed at this input with vote-once/second-vote, but its replay passed" fuzz --time 9s
prints "vote-once: n2 votes twice" "step 31: n2 voted for n1" "in 8 new processes the replay was identical" "usual causes"

# Each trial starts with an empty corpus and its own seed, and leaves no file and no process.
mkdir temporary
export TMPDIR="$work/temporary"
set -- detect --method fuzz --mutants P03 --trials 2 --budget 1s -q
busy='while :; do :; done'
target fuzz_cluster 'echo "$*" | grep -o "seed=[1-9]*" >>seeds' 'ls "$1" >>inputs' 'echo >"$1/input"' \
    'echo "vote-once: n1 votes twice"' 'report crash-3'
expect 0 "vote-once 2" "$@"
matches out '\| fuzz +\| +2 of 2 +\| +- \|'
equal "$(sort -u seeds | wc -l)" 2 "the distinct seeds"
is_empty inputs
target fuzz_cluster 'echo $$ >>processes' "$busy"
target fuzz_actions 'echo $$ >>processes' "$idle"
expect 3 "0 of 1" "$@" --trials 1
equal "$(wc -l <processes)" 2 "the targets that started"
target fuzz_cluster 'exit 1'
expect 5 "a fuzz target exited" "$@"
target fuzz_cluster 'echo $$ >>processes' 'kill -INT $PPID' "$idle"
expect 130 "| detected " "$@"
equal "$(ls temporary)" "" "the temporary files"
while read -r process; do
    ! kill -0 "$process" 2>/dev/null || fail "process $process is left"
done <processes
finish
