#!/bin/sh
# go_1_24.sh RAFTSIM - with the Go of Debian 13 first on the PATH, `raftsim lab`, `raftsim adapters build` and `go test` build their
# nodes with Go 1.27.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
export GOFLAGS="${GOFLAGS:-} -trimpath" # Without it, Go's build cache misses in each new directory.
"$root/sdk/lab/tests/assemble.sh" solution 2025 || exit 1 # Its go.mod asks for Go 1.22.

is_built_by_1_27() {
    command_exits 0 go version "$1"
    has out "$1: go1.27."
}

# hashicorp_digest - builds the adapter, and prints the digest of a campaign.
hashicorp_digest() {
    exits 0 adapters build hashicorp-raft
    exits 0 run --node build/adapters/hashicorp-raft.so --known "$root/adapters/hashicorp-raft/known.txt" --seeds 1..20 --no-shrink --format json
    query summary.digest
}

expected=$(hashicorp_digest)
goroot=$(GOTOOLCHAIN=go1.24.4 go env GOROOT) || exit 1
export PATH="$goroot/bin:$PATH" GOTOOLCHAIN=local
unset GOROOT
equal "$(go env GOVERSION)" go1.24.4 "the first Go on the PATH"
expect 2 'it needs Go 1.27' lab solution --quiet

GOTOOLCHAIN=auto
expect_json 0 'summary | .level == 2 and .runs == 10' lab solution -j 1 --seeds 1..10 --check-determinism
prints 'using go1.27.5, because go1.24.4'
is_built_by_1_27 build/lab/solution.so
equal "$(hashicorp_digest)" "$expected" "the digest with the selected Go"
is_built_by_1_27 build/adapters/hashicorp-raft.so
expect 0 'using go1.27.5, because go1.24.4' adapters build etcd-raft
is_built_by_1_27 build/adapters/etcd-raft.so

# Here go itself switches, because of the example's go.mod.
cp -R "$root/sdk/go/raftsim" "$root/sdk/go/example" . && cd example || exit 1
command_exits 0 env RAFTSIM="$raftsim" RAFTSIM_SEEDS=1..10 go test -vet=off -v .
prints '10 passed'
is_built_by_1_27 libnode.so
finish
