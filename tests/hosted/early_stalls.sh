#!/bin/sh
# early_stalls.sh RAFTSIM - a campaign runs the first stall of each signature to its limit, and ends later ones early, with the
# same results for any number of workers and shards.
# suite: all
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require jq

set -- run --node hosted:C10 --nodes 1 --steps 200 --keep-going --no-shrink
results='[(findings[] | [.seed, .signature, .step, .digest, .early]), (summary | [.digest, .steps, .early_stalls])]'
expect_json 3 'findings | group_by(.signature) | all(.[0].early == false and .[0].artefact != null)' "$@" --seeds 1..60 -j 1
# shellcheck disable=SC2016 # a variable of jq
holds '(findings | map(select(.early)) | length) as $n | $n >= 4 and summary.early_stalls == $n'
holds 'findings | map(select(.early)) | all(.artefact == null and .again != null)'
cp out one.json
expect_json 3 "$results == $(query "$results" one.json)" "$@" --seeds 1..60 -j 4

# Alone, a seed runs to the limit, and has the signature that was predicted.
for early in $(query 'findings | map(select(.early))[:3][] | [.seed, .signature, .step]' one.json); do
    expect_json 3 "$early as [\$seed, \$signature, \$step] | finding | .signature == \$signature and .step > 3 * \$step and (.early | not)" \
        "$@" --seed "$(echo "$early" | jq '.[0]')"
done

# Each shard confirms a signature for itself.
for shard in 1 2; do exits 3 "$@" --seeds 1..60 --shard $shard/2 --format json && mv out $shard.json; done
expect_json 3 "summary.digest == \"$(query summary.digest one.json)\"" merge 1.json 2.json
equal "$(query summary.early_stalls)" $(($(query summary.early_stalls 1.json) + $(query summary.early_stalls 2.json))) "early stalls"

# Known findings all end early.
echo 'progress/* | A test' >known.txt
expect 0 "note: $(query summary.failures one.json) stalls were decided early" "$@" --seeds 1..60 --known known.txt

# A stall that lacks the conditions of its entry is new, so it runs to the limit although its kind is confirmed.
echo 'progress/* | A test | | when batch-max<=4' >known.txt
expect_json 3 'summary.known > 0 and (findings | length >= 2 and all(.early | not))' "$@" --seeds 1..60 --known known.txt

finish
