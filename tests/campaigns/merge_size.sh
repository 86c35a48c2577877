#!/bin/sh
# merge_size.sh RAFTSIM - `merge` holds no whole findings in memory, but reads them again, unless they come through a pipe.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

exits 1 run --node hosted:P01 --no-shrink --format json
jq -c 'select(.type == "finding") | .seed += range(4000)' out >many.json
command_exits 1 sh -c 'ulimit -d 80000 && exec "$@"' sh "$raftsim" merge many.json
prints ' in 4000 runs'

head -n 3 many.json >few.json
exits 1 merge few.json --format json
grep '"type":"finding"' out | diff few.json - || fail "the records of a file have changed"
command_exits 1 sh -c 'cat few.json | "$@"' sh "$raftsim" merge /dev/stdin --format json
grep '"type":"finding"' out | diff few.json - || fail "the records of a pipe have changed"

# The writer's redirection returns once merge opens the pipe, which is after it has read the file.
mkfifo later
(exec 3>later && : >few.json) &
expect 2 'few.json: cannot read a finding again: the file has changed' merge few.json later
wait
finish
