#!/bin/sh
# hung_outside.sh RAFTSIM - a node outside the live quorum whose disk hangs for ever does not return with a working disk after it exits.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# n1 exits when it reads its snapshot for n3. It has the longest log, so it could then win the next election.
printf '%s\n' 'cluster 3' 'node hosted:raft+reads-chunks' 'set check-quorum on' 'set file-errors on' 'workload rate 20/s clients 0' 'elect n1' 'isolate n3' 'run 1s' 'snapshot n1' 'run 100ms' \
    'disk n1 fail file' 'outside n1 hung' liveness 'expect down n1' >s.scn
expect 0 "cannot read the snapshot" replay s.scn --trace
finish
