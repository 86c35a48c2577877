#!/bin/sh
# undecided_runs.sh RAFTSIM - runs that end at a limit of raftsim are counted, and fail a campaign only above a share.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint

# In a cluster of five, a leader begins its term with more entries than raftsim can hold.
template node \
    's/^    append(n, &(struct entry){.term = n->term});/    for (int i = 0; n->sim.config.node_count == 5 \&\& i < 1100; i++)\
        raftsim_buffer_add(\&n->log, \&(struct entry){.term = n->term}, sizeof(struct entry));\n&/'
set -- run --node ./node.so --steps 50 --profile calm --check all,-progress --seeds 1..100

# With a share of 0, each is a finding.
expect_json 3 'findings | length >= 5 and all(.kind == "undecided" and .nodes == 5)' "$@" --max-undecided 0 --keep-going
count=$(query summary.failures) first=$(query finding.seed)
counted="(findings | length == 0) and (summary | .runs == 100 and .failures == 0 and .undecided == $count and .first_undecided.seed == $first)"

expect_json 0 "$counted" "$@" --max-undecided "$count"
expect 0 "note: $count runs ended undecided at a limit of raftsim, first at seed $first: " "$@" --max-undecided "$count" --junit few.xml
prints "$((100 - count)) passed"
valid_junit few.xml
matches few.xml 'name="undecided".*<skipped'
expect_json 3 "$counted and records(\"error\")[0].kind == \"undecided\"" "$@" --max-undecided $((count - 1))
expect 3 "$count of 100 runs ended at a limit of raftsim, more than the 1 % of --max-undecided" "$@" --junit many.xml
has many.xml "more than the 1 % of --max-undecided"

# The printed command shows the run, and its trace does not blame the node.
command_exits 3 sh -c "$(sed -n 's/.*; reproduce: //p' out err) --trace --last 3"
prints "a log that is longer than the simulator can hold" "outgrows the simulator"
lacks out "breaks the contract"

# Shards leave the share to the merge.
for shard in 1 2; do exits 0 "$@" --shard $shard/2 --format json && mv out $shard.json; done
expect_json 3 "$counted" merge 1.json 2.json
expect_json 0 "$counted" merge 1.json 2.json --max-undecided "$count"

# An entry still accepts them.
echo 'undecided | A long log' >known
expect_json 0 "summary | .known == $count and .undecided == 0" "$@" --known known

# A run that is undecided for another reason is a finding at any share.
expect_json 3 'finding.kind == "undecided"' run --seeds 1..100 --set heartbeat=400ms --set election-min=150ms --max-undecided 100
finish
