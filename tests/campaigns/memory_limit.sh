#!/bin/sh
# memory_limit.sh RAFTSIM - under ulimit -v, a shortage of raftsim's own memory is an internal error and never a finding, while a node
# that fails for another reason is still reported.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc

# limited KIB CODE ARGUMENT... - runs raftsim with that much address space.
limited() {
    kib=$1 code=$2
    shift 2
    # shellcheck disable=SC2016 # The inner shell expands these.
    command_exits "$code" sh -c 'ulimit -v "$0" && exec "$@"' "$kib" "$raftsim" "$@"
}

# is_short KIB ARGUMENT... - raftsim blames its own memory, and not the node.
is_short() {
    kib=$1
    shift
    limited "$kib" 5 "$@"
    cat out err >both
    matches both 'out of memory|Cannot allocate memory'
    for word in violation aborted --known; do lacks both "$word"; done
}

printf '%s\n' 'cluster 3' 'run 10ms' >short.scn
for node in large_files large_packets; do
    build_node $node
    exits 0 replay short.scn --node ./$node.so
    is_short 300000 run --node ./$node.so --nodes 3 --profile calm --seeds 1..2 -j 1
    is_short 300000 run --node ./$node.so --nodes 3 --profile calm --seed 1
    is_short 300000 replay short.scn --node ./$node.so
done
build_node aborting
limited 300000 1 run --node ./aborting.so --seed 1 --no-shrink -v
prints "aborted/SIGABRT"

# ---- a runtime that is loaded once by raftsim, and again by each child ----

exits 0 new-node go sample
cat >sample/fail.go <<'END'
package main

import "os"

// With FAIL_AT_RELOAD, every load but the first one panics.
func init() {
	if marker := os.Getenv("FAIL_AT_RELOAD"); marker != "" {
		if _, err := os.Stat(marker); err == nil {
			panic("a bug in init")
		}
		_ = os.WriteFile(marker, nil, 0o600)
	}
}
END
(cd sample && command_exits 0 go build -trimpath -buildmode=c-shared -o ../go.so .)
for kib in $(seq 400000 200000 2600000); do is_short "$kib" run --node ./go.so --seeds 1..2 -j 1 --no-shrink; done
limited 3600000 0 run --node ./go.so --seeds 1..2 -j 1
let_nodes_write
export FAIL_AT_RELOAD="$PWD/loaded"
for kib in 2800000 3600000; do
    rm -f loaded
    limited $kib 1 run --node ./go.so --seeds 1..2 -j 1 --no-shrink
    prints "before any node was called"
done
finish
