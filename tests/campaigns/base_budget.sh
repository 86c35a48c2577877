#!/bin/sh
# base_budget.sh RAFTSIM - `run --base` shrinks a seed with the whole budget, and stops examining signatures when their budget is spent.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

let_nodes_write
build_node hashes node.so

# The base completes no scenario, so each examination ends with a search.
cat >base.sh <<'END'
#!/bin/sh
echo '{"call":"hello","version":1,"level":0}' >&4
while read -r _ <&3; do printf '%s\n' '{"call":"panic","kind":"old","text":"an old bug"}' '{"call":"end"}' >&4; done
END
chmod +x base.sh

# The last seed stalls, so its turn comes when the panics have spent their budget.
exits 1 run --node ./node.so --nodes 1 --steps 2000 --profile calm --seed 40 --no-shrink
STALLING_SEED=$(head -n 1 starts)
export STALLING_SEED
rm starts

expect_json 1 'summary.runs == 40' run --node ./node.so --base ./base.sh --nodes 1 --steps 2000 --profile calm --seeds 1..40 -j 1 --keep-going
holds 'summary.base.signatures | map(select(.only_node > 0)) | length == 40 and all((.status == "new") == (.base_untested > 0))'
holds 'summary.base.signatures | any(.kind == "stalled" and .again != null)'
examined=$(query 'summary.base.signatures | map(.base_untested) | add')
[ "$examined" -ge 1 ] || fail "no panic was examined"
[ "$examined" -le 30 ] || fail "$examined signatures were examined, which exceeds the budget"
# No replay shortens these runs, and yet the shrinker continues.
runs=$(grep -cvx "$STALLING_SEED" starts)
[ "$runs" -ge $((40 + 200 * examined)) ] || fail "$examined examinations took only $runs runs"
finish
