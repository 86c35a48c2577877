#!/bin/sh
# full_disk_restarts.sh RAFTSIM - a node that exits over a full disk is restarted a few times, and not in a tight loop.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# This node writes at each start, so every start fails until the disk has room.
template writer 's/^    recover(n);/&\n    persist(n, last(n) + 1);/'
printf '%s\n' 'cluster 3' 'set file-errors on' 'set down-max 1ms' 'set hang-max 1s' 'disk n1 full until 1s' 'run 2s' >full.scn
exits 0 replay full.scn --node ./writer.so --trace
failures=$(grep -c 'No space left' out)
[ "$failures" -ge 2 ] || fail "only $failures starts have failed"
[ "$failures" -le 20 ] || fail "$failures starts have failed"
finish
