#!/bin/sh
# user_paths.sh RAFTSIM - a library may have any path: the saved run, the scenario and the printed commands reproduce a finding.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
export COMPLAINT=full
build_node store
build_node naive node.so

# reproduces OPTION... - runs a seed with these options.
reproduces() {
    rm -rf raftsim-out
    expect 1 "violation machine-invariant" run --seed 1 --nodes 1 --profile calm --steps 5000 --set spares=0 "$@"
    sed -n 's/^  reproduce: //p' out >commands
    exits 1 replay raftsim-out/*.run
    sed -n 's/^  reproduce: //p' out >>commands
    [ "$(wc -l <commands)" -eq 2 ] || fail "$*: expected two commands"
    still_fails raftsim-out/*.scn
    exits 0 fmt raftsim-out/*.scn
    cmp -s out raftsim-out/*.scn || fail "$*: fmt changes the scenario"
    sed '/ run /s/$/ --no-shrink/' commands | sh >out 2>&1
    [ "$(grep -c '^violation machine-invariant' out)" -eq 2 ] || fail "$*: not reproduced by $(cat commands)"
}

long=$(printf '%0200d/%0200d' 0 0)
# shellcheck disable=SC2016 # The dynamic loader would expand $LIB.
for directory in ./c++ c++ './my dir' "./it's \"#1\" \\x41 %s" './a->b' ./x.so+y './$LIB' "$(printf './a\n::b\tü')" "./$long"; do
    mkdir -p "$directory" && cp store.so node.so "$directory"
    if is_full || [ "$directory" = c++ ]; then reproduces --machine "$directory/store.so"; fi
    reproduces --node "$directory/node.so" --upgrade "$directory/node.so" --machine "$directory/store.so"
done
cp node.so node.so.1 && cp store.so 'a b.so'
reproduces --node ./node.so.1 --machine 'a b.so'
grep -qxF 'node "./node.so.1"+"./a b.so"' raftsim-out/*.scn || fail "the scenario does not quote its paths"

expect 0 "0 failed" check-node './my dir/node.so'
expect 2 "at most two builds" run --node 'raft->raft->raft'
expect 2 "expected NODE[->UPGRADE][+MACHINE[+MODEL]]" run --node '"./my dir/node.so'
expect 2 "the path has more than 1023 bytes" run --machine "./$long/$long/$long/store.so"

# Shards merge where their libraries do not exist.
"$raftsim" run --seed 1 --nodes 1 --profile calm --steps 5000 --no-shrink --format json \
    --node './my dir/node.so' --upgrade ./node.so --machine 'a b.so' >part.json
mkdir elsewhere && cd elsewhere || exit 1
expect 1 "machine-invariant" merge ../part.json
prints " in 1 run"
finish
