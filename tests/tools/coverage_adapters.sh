#!/bin/sh
# coverage_adapters.sh RAFTSIM - `raftsim line-coverage` reports the library of an adapter: a release, a checkout, and one with goroutines.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc cargo jq
command -v llvm-cov-22 >/dev/null || require llvm-cov
unreached='raftsim-out/line-coverage/unreached.txt'

# reports ADAPTER FILE OPTION... - a short campaign reaches at least a third of the library's file, and none of the SDK is listed.
reports() {
    adapter=$1 file=$2
    shift 2
    exits 0 line-coverage "$adapter" --profile calm --check contract --seeds 1..6 -j 2 "$@"
    matches out " (3[4-9]|[4-9][0-9])\\.[0-9] %  $file\$"
    lacks out '%  raftsim/'
    lacks err 'cannot read'
}

cp -R "$(cd "$root/adapters/etcd-raft" && go mod download && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" "my checkout"
chmod -R u+w "my checkout"
printf '\nfunc OnlyInCheckout() {\n\tpanic("never")\n}\n' >>"my checkout/raft.go"
reports etcd-raft go.etcd.io/raft/v3/raft.go --path "my checkout" --set async-storage-writes=1
has $unreached 'func OnlyInCheckout'
lacks out .pb.go
reports etcd-raft@3.5.0 go.etcd.io/etcd/raft/v3/raft.go

# The workers of a node with goroutines see the same clock and process id, but each needs a file of its own.
reports hashicorp-raft github.com/hashicorp/raft/raft.go
grep -F /raft.go: raftsim-out/line-coverage/profile.txt >two # Other files have init functions, which run once in each worker.
reports hashicorp-raft github.com/hashicorp/raft/raft.go -j 1
grep -F /raft.go: raftsim-out/line-coverage/profile.txt | cmp -s - two || fail "one worker and two have different counts"

manifest=$(cargo metadata --quiet --locked --format-version 1 --manifest-path "$root/adapters/raft-rs/Cargo.toml" |
    jq -r '.packages[] | select(.name == "raft") | .manifest_path')
cp -R "${manifest%/*}" "my crate" && chmod -R u+w "my crate"
printf '\n/// Never called.\npub fn only_in_checkout() {\n    panic!("never")\n}\n' >>"my crate/src/util.rs"
reports raft-rs raft/raft.rs --path "my crate"
has $unreached 'fn only_in_checkout'
finish
