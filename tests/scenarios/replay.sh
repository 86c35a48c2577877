#!/bin/sh
# replay.sh RAFTSIM - `replay` plays files and directories of scenarios, and reports failures, unreadable files and skips.
# also: sanitizers
# also: tiny
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
mkdir -p tree/b tree/a
printf 'mode manual\ntimeout n1\nsettle\nexpect leader n1\n' >tree/b/good.scn
printf 'cluster 3..5\nrun until leader any within 5s\n' >tree/a/open.scn
printf 'mode manual\ntimeout n1\nsettle\npropose n1 "x=1"\n  expect leader n2\n' >bad.scn
printf 'timout n1\ntimeout n9\n' >wrong.scn
printf 'mode manual\nrun 2s\n' >"odd ' name.scn"
: >tree/notes.txt
both_pass='records("scenario") | map(select(.outcome == "held").file) == ["tree/a/open.scn", "tree/b/good.scn"]'

# Files are played in the order of their names, with one line each and a summary.
expect_json 0 "$both_pass" replay tree
expect 0 "2 passed, 0 failed (" replay tree
expect 0 "pass  tree/b/good.scn: " replay tree/b/good.scn
equal "$(wc -l <out)" 2 "the lines about one scenario"

# With -v, a failure shows its place, the expected and the actual state, the actions, the nodes and a command that repeats it.
expect 1 "bad.scn:5:10: expect leader n2" replay tree bad.scn -v
prints "FAIL  bad.scn: " "expected leader n2, but n1 leads term 1" 'propose n1 "x=1" =>' "1 failed"
matches out '^ +n1 +leader +1 +n1 +n1 +1 +1 +1/1\.\.1/2'
command_exits 1 sh -c "$(sed -n 's/^  reproduce: *//p' out)"
expect 1 "expected leader n2" replay bad.scn --no-fork
expect_json 1 'any(.line == 5 and .column == 10 and .statement == "expect leader n2" and (.text | startswith("expected leader n2")))' \
    replay bad.scn

# An unreadable file does not keep the others from being played, and all errors of all files are reported.
ln -s nowhere tree/gone.scn
expect 2 "wrong.scn:1:1: 'timout'" replay tree wrong.scn "odd ' name.scn"
has err "did you mean 'timeout'?"
matches err "^wrong.scn:2:9: .*no node n9"
matches err "^odd ' name.scn:2:1: .*mode timed"
matches err "^raftsim: tree/gone.scn: No such file"
matches out "^2 passed, 0 failed, 3 errors"
expect_json 2 "($both_pass) and summary.unreadable == 3" replay tree wrong.scn "odd ' name.scn"
rm tree/gone.scn
expect 2 "no/such.scn: No such file" replay no/such.scn
mkdir empty
expect 2 "empty: this directory contains no scenario (*.scn)" replay empty

# A file that several arguments reach runs once.
ln -s tree link
for again in tree/b ./tree tree// link "$work/tree/b/good.scn"; do
    expect_json 0 'summary.files == 2' replay tree "$again"
    expect_json 0 'summary.files == 2' replay "$again" tree
done
expect_json 2 'summary.unreadable == 2' replay absent.scn absent.scn missing.scn

# A scenario that needs a capability which the node does not declare is skipped.
mkdir optional
printf 'mode manual\nset pre-vote on\ntimeout n1\nexpect role n1 pre-candidate\n' >optional/pre-vote.scn
printf 'mode manual\ntimeout n1\nsettle\ntransfer n1 -> n2\n' >optional/transfer.scn
cp tree/b/good.scn optional
expect_json 0 'summary | .files == 3 and .skipped == 0' replay optional
expect 0 "skip  optional/pre-vote.scn: needs pre-vote" replay optional --node naive
prints naive "2 skipped"
expect_json 3 '.[0] | [.outcome, .needs, .node] == ["skipped", "leadership transfers", "naive"]' replay optional/transfer.scn --node naive

# Options.
expect_json 0 '.[0].seeds == 20' replay tree/a/open.scn --seeds 1..20
expect_json 0 'summary.runs == 21' replay tree --seeds 1..20
exits 0 replay bad.scn --expect pass
expect 1 "expected violation vote-once" replay bad.scn --expect vote-once
expect 2 "--expect 'luck'" replay bad.scn --expect luck
for node in naive mutant:C01; do expect_json 0 ".[0] | .outcome == \"held\" and .node == \"$node\"" replay tree/b/good.scn --node $node; done
expect 2 "--node 'mutant:X99'" replay tree/b/good.scn --node mutant:X99

# Each file is played with the nodes that it names.
mixed=$root/scenarios/election/one-old-node.scn
edit "$mixed" fixed.scn 's/mutant:E08/raft/' '/expect violation/d'
exits 0 replay "$mixed" fixed.scn
printf 'node mutant:X99\nheal\n' >nobody.scn
expect 2 "nobody.scn: node 'mutant:X99'" replay nobody.scn

for jobs in 1 2 3; do
    exits 1 replay tree bad.scn --seeds 1..30 -j $jobs
    sed -E 's/[0-9.]+ s\)?$//' out >$jobs.txt
    cmp 1.txt $jobs.txt || fail "-j $jobs changes the result"
done

# A link to a parent directory is not followed in circles.
ln -s . tree/circle
expect_json 0 "$both_pass" replay tree

# A linked directory is searched.
mkdir elsewhere && cp bad.scn elsewhere && ln -s ../elsewhere tree/linked
expect 1 "tree/linked/bad.scn" replay tree
rm tree/linked

# A file with more names than its limits allow is malformed.
for limit in '1024 commands propose leader "x=%g"' '256 reads read leader r%g' '16 sessions open leader s%g'; do
    echo "$limit" | { read -r most what line
        seq -f "$line" "$most" >many.scn && exits 0 fmt many.scn
        seq -f "$line" $((most + 1)) >many.scn
        expect 2 "many.scn:$((most + 1)):1: a scenario has at most $most named $what" replay many.scn; }
done

# Without a file, the scenarios of the checkout or of the installation are played.
# The test `scenarios` checks their results, which depend on the size of the log.
named=0
"$raftsim" replay "$root/scenarios" >out || named=$?
expect_json $named "summary.files == $(find "$root/scenarios" -name '*.scn' | wc -l)" replay
finish
