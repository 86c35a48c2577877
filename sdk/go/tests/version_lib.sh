# version_lib.sh - shared by tests/go/go_1_NN.sh, each of which puts a real toolchain from the Go proxy first on the PATH.
# shellcheck shell=sh
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
case $(go env GOVERSION) in go1.2[5-7]*) ;; *) skip "this test needs Go 1.25 to 1.27" ;; esac
export GOFLAGS="${GOFLAGS:-} -trimpath" # Without it, Go's build cache misses in each new directory.
hashicorp=$root/adapters/hashicorp-raft
"$root/sdk/lab/tests/assemble.sh" solution 2025 || exit 1 # Its go.mod asks for Go 1.22.

# put_first TOOLCHAIN
put_first() {
    _goroot=$(GOTOOLCHAIN=$1 go env GOROOT) || exit 1
    export PATH="$_goroot/bin:$PATH" GOTOOLCHAIN=local
    unset GOROOT
    equal "$(go env GOVERSION)" "$1" "the first Go on the PATH"
}

# is_built_by TOOLCHAIN LIBRARY
is_built_by() { equal "$(go version "$2")" "$2: $1" "the compiler of the node"; }

# lab_passes TOOLCHAIN - `raftsim lab` builds the solution with that toolchain, and its runs are deterministic.
lab_passes() {
    expect_json 0 'summary | .level == 2 and .runs == 10' lab solution -j 1 --seeds 1..10 --check-determinism
    is_built_by "$1" build/lab/solution.so
}

# hashicorp_digest OPTION... - builds the adapter, and prints the digest of a campaign.
hashicorp_digest() {
    exits 0 adapters build hashicorp-raft
    exits 0 run --node build/adapters/hashicorp-raft.so --known "$hashicorp/known.txt" --seeds 1..20 --no-shrink --format json "$@"
    query summary.digest
}

# is_supported TOOLCHAIN - everything works with it alone, and the adapter has the same runs as with the installed Go.
is_supported() {
    _expected=$(hashicorp_digest)
    put_first "$1"
    equal "$(hashicorp_digest --check-determinism)" "$_expected" "the digest with $1"
    is_built_by "$1" build/adapters/hashicorp-raft.so
    command_exits 0 "$root/adapters/scripts/findings.sh" "$raftsim" build/adapters/hashicorp-raft.so "$hashicorp"/findings/*.scn
    lab_passes "$1"
    "$root/tests/go/goroutines.sh" "$raftsim" || fail "goroutines.sh fails with $1"
}
