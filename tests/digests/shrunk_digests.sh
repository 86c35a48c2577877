#!/bin/sh
# shrunk_digests.sh RAFTSIM [--rewrite] - the first finding of each hosted mutant shrinks to the scenario whose checksum is in
# shrunk.golden. Without FULL or --rewrite, every eighth mutant is tested. The last lines are those of a store with tasks
# and of an executable, which shrink in mode timed.
# shellcheck source=tests/digests/lib.sh
. "$(dirname "$0")/lib.sh"

# The line `kept` has the version, which would change every checksum. So the last line states the failure instead.
sum_without_version() {
    sed -e '/^kept /{s/^kept "aborted.*/expect death/;s/^kept "\([^/]*\).*/expect violation \1/;h;d;}' -e '/^expect no violation$/g' | cksum
}

# checksum MUTANT - prints the signature of its first finding and the checksum of the scenario, or "none".
checksum() {
    "$raftsim" run --node "hosted:$1" --seeds 1..150 -j 1 --out "$1" --format json >out 2>err
    if [ "$(query 'findings | length')" -eq 0 ]; then
        echo "$1 none"
    else
        echo "$1 $(query finding.signature) $(query finding.scenario_text | sum_without_version)"
    fi
}

# timed_checksum NAME NODE - the same for a scenario in which a deposed leader is asked for a key, among needless statements.
# The last line of the file is raftsim's own checksum.
timed_checksum() {
    echo 'run 1s;put leader k2 v2;loss 10%;run 1s;heal;crash leader;run 1s;restart all;run 1s;let old = leader;get follower k2;isolate old
run 1s;put leader k1 v1;run 100ms;get old k1;run 100ms' | tr ';' '\n' >long.scn
    exits 0 shrink long.scn --node "$2" -j 1 -o short.scn
    echo "$1 $(sed '1,/^$/d' short.scn | grep -cv '^\(#\|expect\|$\)') $(sed '$d' short.scn | sum_without_version)"
}

timed_checksums() {
    edit "$root/tests/data/kv_store.c" tasks.c 's/^ *if (getenv("SETUP_PHASE").*/declaration.variations |= HOST_TASKS;/'
    library tasks.c tasks.so -I"$root/sdk/c/include" -iquote "$root/sdk/c/template"
    (export BUG=stale-get && timed_checksum tasks ./tasks.so)
    [ "$(uname -m)" = x86_64 ] || skip 'executables need x86-64'
    cp "$root"/tests/executables/programs/bare_raft[._][sd]* .
    edit "$root/tests/executables/programs/bare_raft.c" stale.c 's/has_verb(request, "local-get")/(& || has_verb(request, "get"))/'
    # shellcheck disable=SC2086 # CC may have several words.
    command_exits 0 ${CC:-cc} -w -static -nostdlib -fno-stack-protector stale.c -o bare_raft
    timed_checksum executable bare_raft.server
}

if [ "$mode" = --rewrite ]; then
    exits 0 list nodes
    sed -n 's/^hosted:\([A-Z][A-Z0-9]*\) .*/\1/p' out | LC_ALL=C sort >mutants
    while read -r mutant; do checksum "$mutant" </dev/null; done <mutants >digests
    timed_checksums >>digests
    compare_with shrunk
fi
awk -v step="$(is_full && echo 1 || echo 8)" '/^[A-Z]/ && NR % step == 0' "$root/tests/digests/shrunk.golden" >expected
while read -r mutant _; do checksum "$mutant" </dev/null; done <expected >actual
[ -s actual ] || fail "no mutant was tested"
grep '^[a-z]' "$root/tests/digests/shrunk.golden" >>expected
timed_checksums >>actual
diff expected actual || fail "the shrunk scenarios have changed"
finish
