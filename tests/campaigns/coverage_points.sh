#!/bin/sh
# coverage_points.sh RAFTSIM - the default campaign passes and hits every coverage point.
# suite: all
# also: tiny
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

exits 0 run --seeds 1..30000 --until-covered 1000 --nodes 3..7 --sometimes
has out "election won"
! grep -w never out || fail "the campaign misses coverage points"
finish
