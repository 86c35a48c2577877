#!/bin/sh
# server_campaigns.sh RAFTSIM - the default campaign finds each injected bug of the server template, and none in the template itself.
# suite: full
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3

exits 0 new-node server correct
exits 0 run --node correct/sample.server --seeds 1..30
for patch in "$root"/tests/executables/bugs/*.patch; do
    rm -rf wrong && cp -R correct wrong
    patch --quiet --strip=1 --directory=wrong --input="$patch" || fail "$patch does not apply"
    "$raftsim" run --node wrong/sample.server --seeds 1..100 --no-shrink >out 2>err
    grep -qE '^(violation|stall)' out || fail "100 seeds do not find $patch"
done

template unsynced server.py '/os.fsync(file)/d'
exits 1 run --node unsynced/sample.server --nodes 3 --out unsynced/out
[ "$(cat unsynced/out/*.scn | grep -cE '^(at|run) ')" -le 5 ] || fail 'a missing sync does not shrink to five statements'
finish
