#!/bin/sh
# run_options.sh RAFTSIM - the options of `run` select the seeds and the settings of a campaign, and -j does not change its result.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

expect 0 "20 passed, 0 failed" run --seeds 1..20 --out new
[ ! -e new ] || fail "a campaign without findings created its directory"
expect_json 0 'summary | .runs == 20 and .failures == 0' run --seeds 1..20
expect 0 "digest" run -v --seeds 1..50 --check-determinism --steps 200
expect_json 0 'summary | [.runs, .seed_first, .seed_last] == [2, 1, 2]' run --seeds 1..2 --shard 1/1

# The summary names the options that change the runs. The last value of a setting counts.
expect 0 "50..400 steps" run --seeds 1..20 --steps 50..400
prints "1..5 nodes"
expect 0 "500 steps" run --seeds 1..20 --steps 500 --check recovery
set -- run --seeds 1..20 --set lease=5 --set check-quorum=255 --set lease=1000
expect_json 0 'summary.set == {"lease": 1000, "check-quorum": 255}' "$@"
exits 0 "$@"
matches out 'lease 1.*, check-quorum '
exits 0 run --seeds 1..10 --set spares=0
expect 0 "links tcp" run --seeds 1..10 --set links=tcp
expect 0 "disk files" run --seeds 1..3 --set disk=files --nodes 63
expect 0 "disk sectors" run --seeds 1..10 --set disk=sectors

# --time ends a campaign, unless the seeds run out first.
expect_json 0 'summary.ended == "time"' run --time 1s
expect_json 0 'summary | [.runs, .seed_first, .seed_last, .out_of_seeds] == [1, 5, 5, true]' run --seed 5 --time 1h
expect 0 "--seeds 5..1000000005" run --seed 5 --time 1h
prints "seed 5,"
expect_json 0 'summary.out_of_seeds == false' run --seed 5
expect_json 0 'summary | [.runs, .seed_first, .seed_last] == [20, 11, 30]' run --seeds 11..30 --time 1h

for jobs in 1 3; do
    exits 0 run --seeds 1..60 --nodes 3..7 --format json -j $jobs
    query 'map(del(.seconds))' >$jobs.json
done
cmp 1.json 3.json || fail "-j changes the result"
# A bare number selects one seed, which users often take for a count.
expect 0 "note: --seeds 50 runs only that seed; for 50 seeds, write --seeds 1..50" run --seeds 50
prints "1 passed"
for option in --seed=50 --seeds=50..50; do
    exits 0 run $option
    is_empty err
done

# In a project, a campaign on the built-in Raft or on an old build would let a bug pass.
exits 0 new-node c project
cd project || exit 1
expect 0 "for yours, add --node ./libnode.so" run --seed 1
rejects "name a node with --node" run node.c
library node.c libnode.so -Iinclude
exits 0 run --seed 1 --node ./libnode.so
is_empty err
expect 0 "for yours, add: scenarios --node ./libnode.so" replay --quiet
(cd .. && expect 0 "warning: this compares the built-in Raft with project/libnode.so" run --seed 1 --base project/libnode.so)
exits 0 run --seed 1 --node raft --base ./libnode.so
lacks err built-in
touch -d '2026-01-01 00:00:00.1' libnode.so
touch -d '2026-01-01 00:00:00.2' node.c
expect 0 "./libnode.so is older than node.c" run --seed 1 --node ./libnode.so
rejects "build a source file first" run --node ./node.c
expect 0 "./libnode.so is older than node.c" check-node ./libnode.so --known-bugs --level 0

# In Java, any source counts. The note precedes the start of the node, so this one need not work.
exits 0 new-node java ../java
cd ../java || exit 1
mkdir -p target/classes/sample
printf '#!/bin/sh\n' >node.sh
find src -type f -exec touch -d '2026-01-01 00:00:01' {} +
touch -d '2026-01-01 00:00:02' target/classes/sample/Raft.class
"$raftsim" check-node ./node.sh 2>err
lacks err "is older than"
touch -d '2026-01-01 00:00:03' src/main/java/sample/Wire.java
"$raftsim" check-node ./node.sh 2>err
has err "target/classes is older than src/main/java"
finish
