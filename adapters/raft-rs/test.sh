#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced, and runs are deterministic. With FULL=1, the known-findings file accepts
# those findings but not a new one, the standalone reproductions show their bugs, and a checkout builds.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
# shellcheck source=adapters/scripts/cargo_lib.sh
. "$here/../scripts/cargo_lib.sh"
reproduces "$node" "$here"/findings/*.scn
# Clients fill the log during the first half of this stall. The heartbeats of its second half are no message storm.
sed -e '/^expect/d' -e 's/^mode manual/&\nset clients 2\nset retry 100ms\nset client 20ms/' \
    "$here/findings/requested-snapshot-never-comes.scn" >quiet.scn
expect 3 progress/not-converged/replication replay quiet.scn --node "$node"
known_bugs 43 R12
# A hung disk blocks the default server. With asynchronous writes, the watchdog ends its leadership.
sed '/^cluster/a set option async-writes 1' "$here"/../../scenarios/bugs/D01-*.scn >hung.scn
expect 0 '1 passed' replay hung.scn --node "$node"
"$raftsim" replay "$here"/*.scn --node "$node" # These legal runs must give no finding.
expect 1 'expected waiting n1 -> n2 snapshot 0' replay "$here/findings/0.7.0/late-rejection.scn" --node "$node"
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..20 --check-determinism
$is_full || exit 0

campaign_passes 1..2000
injected_bug_is_found 1..200 ignores-must-sync promise-durable/
for example in late_snapshot long_lease misplaced_batch stale_read term_used_twice; do example_reproduces $example; done

# A checkout is built with its changes. This one keeps the next index above the match index, so the needless snapshot is gone.
copy_crate raft 'a checkout'
sed -i 's/self.next_idx = cmp::min(rejected, match_hint + 1)/&.max(self.matched + 1)/' 'a checkout/src/tracker/progress.rs'
fixed=$("$raftsim" adapters build raft-rs --path 'a checkout')
expect 0 '1 passed' replay "$here/findings/0.7.0/late-rejection.scn" --node "$fixed"
expect 0 '1 passed' replay "$here/findings/next-at-match.scn" --node "$fixed" --expect pass

# Pending reads that survive a change of term show by their read index.
sed -i '/self.read_only = ReadOnly::new(self.read_only.option);/d' 'a checkout/src/raft.rs'
wrong=$("$raftsim" adapters build raft-rs --path 'a checkout')
expect 1 "--known file: linearizable-reads/old-read-index" run --node "$wrong" --known "$here/known.txt" --seeds 1..2000 --no-shrink \
    --check all,linearizable-reads
