#!/bin/sh
# recheck.sh RAFTSIM - with --recheck, a campaign replays the failures of earlier ones, and continues at the last seed that failed.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
build_node variant fixed.so
build_node hasty
set -- run --node ./node.so --nodes 5 --steps 300 --profile calm --seeds 1..12 --recheck --check all,commit-quorum,election-safety

# ---- a bug and its fix ----

cp fixed.so node.so
expect 0 "seeds 1..12," "$@"
is_empty err
[ ! -e raftsim-out ] || fail "a campaign without a failure writes a file"

cp hasty.so node.so
exits 1 "$@" --seeds 7..18 --format json
seed=$(query finding.seed) scenario=$(query finding.scenario) signature=$(query finding.signature)
list=$(echo raftsim-out/node.so-*.failures)
cp "$list" saved

# Programs still get the finding and the summary. Nothing is listed twice.
exits 1 "$@" --format json --junit results.xml
holds "finding.seed == $seed and summary.runs == 1 and (records(\"error\") | map(.kind)) == [\"saved-failure\"]"
prints "running only its seed, $seed" "$scenario still fails, with $signature"
has results.xml '<failure type="saved-failure"'
command_exits 1 sh -c "$(sed -n 's/.*; reproduce: //p' err)"
cmp -s "$list" saved || fail "the same failure changes the list"

printf '%s/* | accepted\n' election-safety commit-quorum leader-completeness promise-durable >known
expect 0 "0 no longer reproduce, 0 still failing, 1 skipped; continuing at seed $seed" "$@" --known known
expect 1 "0 no longer reproduce, 1 still failing" "$@" --keep-going --no-shrink
prints "seeds $seed..$((seed + 11)),"
exits 1 run --node ./node.so --nodes 5 --steps 300 --profile calm --check all,commit-quorum,election-safety --seeds "$seed..$((seed + 11))" --keep-going --no-shrink --format json
equal "$(head -n 1 "$list")" "$(query 'findings[-1].seed')" "the last seed that failed, although it has no scenario"
cp saved "$list"

cp fixed.so node.so
expect 0 "1 no longer reproduces, 0 still failing, 0 skipped; continuing at seed $seed" "$@"
prints "seeds $seed..$((seed + 11)),"
exits 0 "$@" --quiet
is_empty err

# A scenario counts even if its seed passes. This one destroys data, so any node is a suspect.
cp "$scenario" saved.scn
cp "$root/sdk/tests/lost-entries.scn" "$scenario"
expect 3 "1 passed, 0 failed, 1 error" "$@"
# It runs on the node of the command line, not on its own.
printf 'cluster 5\nnode ./fixed.so\nmode manual\ntimeout n1\ndeliver n1 -> n2\ndeliver n2 -> n1\n' >"$scenario"
cp hasty.so node.so
exits 1 "$@" --no-shrink --format json
holds 'records("error") | length == 1'
cp saved "$list"
cp fixed.so node.so

# ---- other options, and a node that now rules out a fault ----

expect 0 "seeds 1..12," "$@" --nodes 3
expect 0 "seeds 1..12," "$@" --check all,-stability
expect 0 "seeds 1..12," "$@" --out elsewhere
printf 'cluster 3\nmode manual\ntimeout n1\nsettle\ncrash n1\nrestart n1\nsettle\n' >"$scenario"
command_exits 0 env VARIANT="forgets no_crashes" "$raftsim" "$@"
prints "0 no longer reproduce, 0 still failing, 1 skipped"
rejects "--recheck cannot be used with --continue" "$@" --continue next
rejects "--recheck cannot be used with --shard" "$@" --shard 1/2
rejects "--recheck cannot be used with --trace" "$@" --seed 1 --trace
rejects "--recheck cannot be used with --update-rates" "$@" --known known --update-rates

# ---- files that are missing, damaged or foreign ----

echo 'not a scenario' >"$scenario"
expect 0 "warning: $scenario is not a scenario" "$@"
rm "$scenario"
expect 0 "1 skipped; continuing at seed $seed" "$@"
lacks out warning
cp saved.scn "$scenario"

for text in '' '7' 'x\n' '7 a.scn\n' '7\n7 ../saved.scn\n' '7\n7 \n' '9223372036854775808\n' '7\n\0\n'; do
    printf '%b' "$text" >"$list"
    expect 0 "$list: not a list of failures" "$@" --seeds 1..1
    prints "seed 1,"
done
echo 9223372036854775807 >"$list"
expect 0 "seed 9223372036854775807," "$@"
cp hasty.so node.so
echo damaged >"$list"
expect 1 "cannot replace $list" "$@" --seeds 7..18
equal "$(cat "$list")" damaged "a file that is no list"
rm "$list" && mkfifo "$list"
expect 1 "$list: not a regular file" "$@" --no-shrink
prints "the next campaign cannot recheck this one"
rm "$list"

# ---- an interrupt keeps the failures so far ----

start "$raftsim" "$@" --seeds 1..1000000000 --keep-going --no-shrink
wait_for grep -q '^suspect' background.out
kill -TERM "$pid"
ends_with 130
matches "$list" '^[0-9]+$'
finish
