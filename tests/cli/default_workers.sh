#!/bin/sh
# default_workers.sh RAFTSIM - commands use one worker for each usable CPU, and their results do not depend on that.
# sim/base/os/tests has the limits of containers.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require taskset

has_workers() { [ "$(children "$pid" | wc -w)" -ge "$1" ]; }

# uses COUNT COMMAND... - an endless campaign has that many workers.
uses() {
    _count=$1
    shift
    start "$@" --seeds 1..100000000
    wait_for has_workers "$_count"
    ! has_workers $((_count + 1)) || fail "$*: more than $_count workers"
    kill -TERM "$pid"
    ends_with 130
}
cpus=$(taskset -cp $$ | sed 's/.*: //')
uses 1 taskset -c "${cpus%%[,-]*}" "$raftsim" run
uses 3 taskset -c "${cpus%%[,-]*}" "$raftsim" run -j 3
if [ "$(nproc)" -gt 1 ]; then
    start "$raftsim" run --seeds 1..100000000
    wait_for has_workers 2
    kill -TERM "$pid"
    ends_with 130
fi

for option in "" --known-bugs; do
    for jobs in 1 3; do
        # shellcheck disable=SC2086 # The option may be missing.
        exits 3 check-node hosted:P01 $option -j $jobs --format json
        mv out with-$jobs
    done
    cmp with-1 with-3 || fail "check-node $option depends on the number of workers"
done
finish
