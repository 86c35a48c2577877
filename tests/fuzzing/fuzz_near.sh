#!/bin/sh
# fuzz_near.sh RAFTSIM - `fuzz SCENARIO...` with the real libFuzzer: its findings, formats, seed and errors.
# suite: all
# shellcheck source=tests/fuzzing/lib.sh
. "$(dirname "$0")/lib.sh"
require jq xmllint
build_node template
edit "$root/sdk/c/template/node.c" wrong.c 's/ && is_up_to_date//'
library wrong.c wrong.so -I"$root/sdk/c/include"

mkdir mine
printf '%s\n' 'mode manual' 'elect n1' settle 'let behind = follower' 'isolate behind' 'propose leader "x=1"' settle heal \
    'expect leader n1' >mine/manual.scn
printf '%s\n' 'run until leader any within 5s' 'propose leader "x=1"' 'expect committed "x=1" within 1s' \
    'expect leader any for 100ms' >mine/timed.scn
expect 0 "2 passed" replay mine --node ./wrong.so

# A finding says how it differs from its start, and its scenario needs no fuzzer.
expect 1 "found near: mine/manual.scn" fuzz -j 1 mine/manual.scn --node ./wrong.so --junit results.xml
matches out "^    at (line [0-9]|the end): [a-z ]+ '"
command_exits 1 sh -c "$(sed -n 's/^  reproduce: //p' out)"
valid_junit results.xml
has results.xml 'tests="3" failures="1"' # The node also gets a warning, because it has no counters.

# With one worker and a new corpus, the seed decides the search.
for corpus in first second; do
    expect_json 1 'finding.start == "mine/timed.scn" and (finding.differences | length) > 0 and summary.seed == 0 and summary.failures == 1' \
        fuzz -j 1 mine/timed.scn $corpus --node ./wrong.so --seed 0 --no-shrink --check all,leader-completeness
    holds "(summary.corpus | startswith(\"$corpus/near-\")) and (summary | has(\"inputs\"))"
    query 'finding | [.differences, .digest]' >$corpus.json
done
cmp first.json second.json || fail "one seed gave two findings"

# That scenario fails by itself, and names its node.
expect 1 "found without any edit in: " fuzz -j 1 "$(query finding.scenario)" --no-shrink --check all,leader-completeness

# A crash of the node leaves a scenario too. This node aborts when it steps down.
edit "$root/sdk/c/template/node.c" traps.c 's/if (was_leader) reset_timer(n)/if (was_leader) abort()/'
library traps.c traps.so -I"$root/sdk/c/include"
printf '%s\n' 'mode manual' 'timeout n1' settle >election.scn
expect 1 "found near: election.scn" fuzz -j 1 election.scn --node ./traps.so --no-shrink
command_exits 1 sh -c "$(sed -n 's/^  reproduce: //p' out)"
prints SIGABRT

# No edit of a scenario with one node shows a wrong vote, but the random runs do.
printf '%s\n' 'cluster 1' 'run 1s' >alone.scn
expect 1 "found in: a random run" fuzz -j 1 alone.scn --node ./wrong.so --nodes 4 --time 10s --no-shrink
prints "a fuzzed plan, 4 nodes"
lacks out "found near"

# A correct node passes, and a scenario that does not fit is reported.
printf '%s\n' 'crash n1' 'wipe n1' >mine/wipe.scn
expect 0 "near 2 scenarios, random runs of 1..5 nodes, batch-max=1" fuzz -j 1 mine --node ./template.so --set batch-max=1 --time 2s --seed 1 --junit results.xml
prints "needs a node that survives wiped disks" "held: election safety"
has results.xml 'tests="3" failures="0" errors="0" skipped="2"'
expect_json 3 'records("error")[0].kind == "inconclusive"' fuzz mine/wipe.scn --node ./template.so

# Without an argument, the bundled scenarios are the starts. The directory is a corpus, although it holds a scenario.
mkdir -p corpus/actions && cp election.scn corpus/actions
expect 0 "1..5 nodes" fuzz -j 1 corpus --node ./template.so --time 2s --seed 1
grep -q '^# fuzz start .*/scenarios/' corpus/actions/start-* || fail "no bundled scenario is in the corpus"

# A start's `check` lines apply only if the user has named the start. This safe node replaces its vote in the write that a crash ends.
PYTHONPATH=$root/tests python3 -m support.nodes "$root/tests/checks/paper_set" pre_vote_in_vote unusual.so
for check in election-safety log-matching; do
    mkdir -p $check/actions
    printf '%s\n' 'mode manual' "check $check" 'timeout n1' 'deliver n1 -> n2' 'deliver n2 -> n1' 'deliver n1 -> n2' \
        'crash n2 before save nth 2 keep 1' 'timeout n2' 'restart n2' 'deliver n2 -> n1' | tee $check.scn >$check/actions/start
    expect 3 "suspect election-safety" fuzz -j 1 $check --node ./unusual.so --ignore vote-once/vote-changed --no-shrink
done
expect 3 "suspect election-safety" fuzz -j 1 election-safety.scn --node ./unusual.so --ignore vote-once/vote-changed --no-shrink
"$raftsim" fuzz -j 1 log-matching.scn --node ./unusual.so --ignore vote-once/vote-changed --no-shrink --time 1s >out 2>err
lacks out "found without any edit"

expect 2 "missing.scn: No such file" fuzz missing.scn
echo 'crash' >broken.scn
expect 2 "broken.scn:1:" fuzz mine broken.scn
yes '# A comment that makes the file long.' | head -n 30000 >long.scn
expect 2 "only scenarios below 1 MB" fuzz long.scn
echo 'expect no violation' >kept.scn
rejects "add --node" fuzz kept.scn
rejects "--junit" fuzz mine --junit election.scn/results.xml
finish
