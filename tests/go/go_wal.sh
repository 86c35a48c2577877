#!/bin/sh
# go_wal.sh RAFTSIM - hashicorp/raft-wal and bbolt run unchanged on the simulated disk of a node with goroutines. They survive crashes and
# power losses, are deterministic, and lose data without their syncs.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
quick_go_builds

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/tests/wal" . && cd wal || exit 1
cp "$root/sdk/go/example/node.go" "$root/sdk/go/example/raft.go" .
apply_patch wal_storage
go run raftsim/cmd/buildnode || { fail "the build"; exit 1; }

set -- run --node ./libnode.so --no-shrink
export SEGMENT_SIZE=1048576 # No run fills a segment.
exits 0 "$@" --seeds 1..30 --check-determinism
exits 0 "$@" --seeds 31..60 --set strict-names=on
command_exits 1 env NO_SYNC=1 "$raftsim" "$@" --seeds 1..300 --check all,promise-durable
prints promise-durable

# Version 0.4.0 has a bug: after a crash between the seal of a segment and its rotation, Open takes the sealed segment as the tail.
SEGMENT_SIZE=4096
expect_json 1 '[findings[].signature] | unique == ["panic/panicked/node.Save:-segment-is-sealed"]' "$@" --seeds 1..30 --keep-going
finish
