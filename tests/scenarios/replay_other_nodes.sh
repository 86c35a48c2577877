#!/bin/sh
# replay_other_nodes.sh RAFTSIM - a correct node fails none of the project's scenarios. A line `assumes` turns an unmet expectation
# into a skip, but never a violation, and never for the built-in core or its mutants.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

template=$root/examples/minimal/minimal.c
cc -shared -fPIC -I"$root/include" "$template" -o template.so || exit 1

for node in ./template.so naive; do
    exits 0 replay "$root/scenarios" --node "$node" --format json
    holds 'summary | .failures == 0 and .files >= 70 and .skipped > 0' out
done
expect 3 "needs log compaction on request" replay "$root/scenarios/conformance/compaction.scn" --node ./template.so

# The template ignores pre-vote. Its own recording is replayed, but a scenario that is about pre-vote is skipped.
for seed in $(seq 50); do
    exits 0 run --node ./template.so --seed "$seed" --steps 100 --export recorded.scn
    ! grep -q '^set pre-vote' recorded.scn || break
done
has recorded.scn "set pre-vote"
expect_json 0 '.[0].outcome == "held"' replay recorded.scn
printf 'set pre-vote on\nrun 1s\n' >pre-vote.scn
expect 3 "needs pre-vote" replay pre-vote.scn --node ./template.so

cat >unmet.scn <<'END'
assumes "<two> terms"
mode manual
timeout n1
expect term n1 2
END
expect_json 3 '.[0] | [.outcome, .needs] == ["skipped", "<two> terms"]' replay unmet.scn --node naive
exits 3 replay unmet.scn --node naive --junit unmet.xml
has unmet.xml '<skipped message="needs &#60;two&#62; terms"/>'
exits 1 replay unmet.scn
exits 1 replay unmet.scn --node raft
exits 1 replay unmet.scn --node mutant:C01
exits 1 replay unmet.scn --node naive --expect election-safety
sed 1d unmet.scn >any.scn
exits 1 replay any.scn --node naive

# The wipe loses one of two copies of a committed entry, which violates a check on any node.
cat >violated.scn <<'END'
assumes "anything"
mode manual
timeout n1
settle {n1 n3}
drop all
crash n3
wipe n3
END
expect_json 3 '.[0].outcome == "suspect"' replay violated.scn --node ./template.so

finish
