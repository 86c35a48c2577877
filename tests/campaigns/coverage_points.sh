#!/bin/sh
# coverage_points.sh RAFTSIM - the default campaign passes and hits every coverage point, and --until-covered stops at the same seed
# with any number of workers.
# suite: all
# also: tiny
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

set -- run -v --seeds 1..30000 --until-covered 100 --nodes 3..7
exits 0 "$@" --coverage -j 2
has out "election won"
! grep -w never out || fail "the campaign misses coverage points"
# The seeds that the other worker has run ahead do not count.
last=$(sed -n 's/^seeds 1\.\.\([0-9]*\),.*/\1/p' out)
matches out "^$last passed, 0 failed"
if is_full; then
    mv out shared
    expect_json 0 "summary | .covered and .seed_last == $last" "$@" -j 1
    has shared "digest $(query summary.digest)"
fi
finish
