#!/bin/sh
# exemptions.sh RAFTSIM - each exemption of the checks has a correct node that fails without it, and campaigns count its uses.
# shellcheck source=tests/lib.sh disable=SC2016
. "$(dirname "$0")/../lib.sh"
require jq
unset RAFTSIM_WITHOUT_EXEMPTION
scenarios=$root/tests/dialects/exemptions

# ---- each row has a scenario ----

exits 0 list exemptions
awk '/^[a-z]/ { name = substr($1, 1, length($1) - 1) } /^  needed by:/ { node = $3 }
    /^  signatures:/ { $1 = ""; print name, node $0 }' out >rows
[ "$(wc -l <rows)" -ge 30 ] || fail "the list has fewer than 30 exemptions"

grep -rhow --exclude-dir=tests 'EXEMPTION_[A-Z_]*' "$root/sim/check" >used
sed -n 's/^EXEMPTION(\([A-Z_]*\),.*/EXEMPTION_\1/p' "$root"/sim/check/properties/*/*.def >ids
equal "$(wc -l <ids)" "$(wc -l <rows)" "the number of ids"
equal "$(grep -vxFf used ids)" "" "the exemptions that no rule uses"

while read -r name node signatures; do
    grep -qx "node $node" "$scenarios/$name.scn" || fail "$name.scn does not run the node $node"
    signature=$(RAFTSIM_WITHOUT_EXEMPTION=$name "$raftsim" replay "$scenarios/$name.scn" --format json 2>err </dev/null |
        sed -n 's/.*"outcome":"[vs][a-z]*".*"signature":"\([^"]*\)".*/\1/p')
    case " $signatures " in *" ${signature:-nothing} "*) ;; *) fail "without $name, its scenario fails with ${signature:-nothing}" ;; esac
done <rows

count=0
for file in "$scenarios"/*.scn; do
    grep -q "^$(basename "$file" .scn) " rows || fail "$file belongs to no exemption"
    count=$((count + 1))
done
expect 0 "$count passed, 0 failed (" replay "$scenarios"
exits 0 fmt --check "$scenarios"/*.scn

# The test `dialect_scenarios` replays this one with a single seed.
exits 0 replay "$root/tests/dialects/safe/acknowledged-before-applied.scn" --seeds 1..30 # A quarter of them end with such a command.

command_exits 2 env RAFTSIM_WITHOUT_EXEMPTION=nothing "$raftsim" run --seed 1
prints RAFTSIM_WITHOUT_EXEMPTION nothing

# An exemption for something unseen is settled later, or the summary names its rule as off.
exits 0 list exemptions
equal "$(grep -A 1 '^unseen' out | grep -c 'effect: none')" 0 "the number of unseen cases that count as safe"

# ---- counts and notes ----

notes='summary | .notes | map(select(contains("exempted")))'
expect_json 0 "($notes) == []" run --node hosted:raft --seeds 1..100

# A lost disk exempts only the commits and elections that need it, and not all that follow its loss.
expect_json 0 'summary | . as $all | ["commit-quorum/too-few-copies", "promise-durable/elected-by-volatile-votes"] |
    all($all.exempted_cases["corrupted-copy"][.] < $all.rule_cases[.] / 20)' run --node hosted:raft --nodes 3 --profile crashy --seeds 1..100

# Each election of a sole voter is exempt.
set -- run --node hosted:raft --nodes 1 --set spares=0 --profile crashy --steps 300 --seeds 1..80
noted="$notes | any(contains(\"most often by sole-voter\"))"
expect_json 0 "$noted" "$@" --warnings-as-errors
holds 'summary | .exemptions["sole-voter"] >= 100 and .exemptions["sole-voter"] == .rule_cases["promise-durable/elected-by-volatile-votes"]'
holds 'summary | .exempted_cases["sole-voter"]["promise-durable/elected-by-volatile-votes"] == .exemptions["sole-voter"]'
holds 'summary | .signatures_partly_off == []'
counts=$(query 'summary | [.exemptions, .exempted_cases, .rule_cases]')

for shard in 1 2; do "$raftsim" "$@" --shard "$shard/2" --format json >"part-$shard.json" 2>err; done
expect_json 0 "$noted" merge part-1.json part-2.json
equal "$(query 'summary | [.exemptions, .exempted_cases, .rule_cases]')" "$counts" "the merged counts"

# The first of these exemptions applies in one of 3 seeds, and the second in one of 14.
set -- run --node hosted:raft+unmarked-pre-votes --seeds 1..30
exits 0 "$@"
lacks out ' of pre-vote'
lacks out pre-votes-without-promises
expect 0 "off in some cases: " "$@" -v
matches out 'pre-vote/too-few-pre-votes \([0-9]+ x pre-votes-without-promises\)'
expect_json 0 'summary | .signatures_partly_off | index("pre-vote/too-few-pre-votes") != null' "$@"
expect 0 "lease-promise/pre-vote-within-lease (" run --node hosted:raft+unmarked-pre-votes --seeds 1..140 --profile reads -v
finish
