#!/bin/sh
# shrunk_digests.sh RAFTSIM [--rewrite] - the first finding of each hosted mutant shrinks to the scenario whose checksum is in
# shrunk.golden. Without FULL or --rewrite, every eighth mutant is tested.
# shellcheck source=tests/digests/lib.sh
. "$(dirname "$0")/lib.sh"

# checksum MUTANT - prints the signature of its first finding and the checksum of the scenario, or "none".
checksum() {
    "$raftsim" run --node "hosted:$1" --seeds 1..150 -j 1 --out "$1" --format json >out 2>err
    if [ "$(query 'findings | length')" -eq 0 ]; then
        echo "$1 none"
    else
        echo "$1 $(query finding.signature) $(query finding.scenario_text | cksum)"
    fi
}

if [ "$mode" = --rewrite ]; then
    exits 0 list nodes
    sed -n 's/^hosted:\([A-Z][A-Z0-9]*\) .*/\1/p' out | LC_ALL=C sort >mutants
    while read -r mutant; do checksum "$mutant" </dev/null; done <mutants >digests
    compare_with shrunk
fi
awk -v step="$(is_full && echo 1 || echo 8)" 'NR % step == 0' "$root/tests/digests/shrunk.golden" >expected
while read -r mutant _; do checksum "$mutant" </dev/null; done <expected >actual
[ -s actual ] || fail "no mutant was tested"
diff expected actual || fail "the shrunk scenarios have changed"
finish
