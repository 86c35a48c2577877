#!/bin/sh
# test.sh RAFTSIM PROGRAM - the findings in ../README.md are reproduced, the library passes where its bugs do not matter, and the known-findings
# file accepts what a campaign finds. A bug that is injected into the adapter is detected.
set -eu
here=$(dirname "$(realpath "$0")") raftsim=$1 node=$2
"$here/../findings.sh" "$raftsim" "$node" "$here"/findings/*.scn

# expect CODE TEXT ARGUMENT... - raftsim exits with the code and prints the text.
expect() {
    expected=$1 text=$2 code=0
    shift 2
    "$raftsim" "$@" >out 2>&1 || code=$?
    if [ $code -ne "$expected" ] || ! grep -F "$text" out; then
        cat out
        echo "FAILED: raftsim $*: expected exit $expected and '$text'"
        exit 1
    fi
}

expect 1 promise-durable check-node "$node"
expect 0 '3 passed' run --node "$node" --level 0 --profile calm --seeds 1..3 --check-determinism
expect 0 commit-quorum/old-term-entry run --node "$node" --check all,-promise-durable --known "$here/known.txt" --seeds 1..20 --no-shrink

# The injected bug: a command is applied at the wrong index.
sed -i 's/raftLastApplied + 1, command/raftLastApplied + 2, command/' "$node.d/adapter.py"
expect 1 'violation state-machine-safety' run --node "$node" --check all,-promise-durable --profile calm --seeds 1..3 --no-shrink
