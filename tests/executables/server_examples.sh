#!/bin/sh
# server_examples.sh RAFTSIM - each example of examples/executables runs its real server: it serves requests, survives a crash, and
# repeats exactly.
# suite: full
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 etcd ovsdb-tool

printf '%s\n' 'cluster 3' 'run 2s' 'put n1 k1 v1' 'expect result n1 k1 ok within 1s' 'crash n1' 'restart n1' 'run 2s' 'get n1 k1' \
    'expect result n1 k1 v1 within 1s' >crash.scn
for example in "$root"/examples/executables/*.server; do
    expect 0 '1 passed' replay crash.scn --node "$example"
    expect 0 '2 passed' run --node "$example" --nodes 3 --seeds 1..2 --profile calm --steps 500 --check-determinism
done
finish
