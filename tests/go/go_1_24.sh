#!/bin/sh
# go_1_24.sh RAFTSIM - with the Go of Debian 13, `raftsim lab`, `raftsim adapters build` and `go test` build their nodes with Go 1.26.
# suite: full
# shellcheck source=sdk/go/tests/version_lib.sh
. "$(dirname "$0")/../../sdk/go/tests/version_lib.sh"
expected=$(hashicorp_digest)
put_first go1.24.4
rejects 'export GOTOOLCHAIN=auto' lab solution --quiet

GOTOOLCHAIN=auto
lab_passes go1.26.8
prints 'using go1.26.8, because go1.24.4'
equal "$(hashicorp_digest)" "$expected" "the digest with the selected Go"
is_built_by go1.26.8 build/adapters/hashicorp-raft.so
expect 0 'using go1.26.8, because go1.24.4' adapters build etcd-raft
is_built_by go1.26.8 build/adapters/etcd-raft.so

# With the example's own go.mod, go would switch to 1.25 before buildnode runs.
cp -R "$root/sdk/go/raftsim" "$root/sdk/go/example" . && cd example || exit 1
edit "$root/sdk/go/example/go.mod" go.mod 's/^go .*/go 1.24/'
command_exits 0 env RAFTSIM="$raftsim" RAFTSIM_SEEDS=1..10 go test -vet=off -v .
prints 'using go1.26.8, because go1.24.4' '10 passed'
is_built_by go1.26.8 libnode.so
finish
