#!/bin/sh
# output_errors.sh RAFTSIM - a full disk, a closed standard output and a closed pipe are reported, and lose nothing that was saved.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# A limit on the size of files stands for a full disk. Pipes are not subject to it.
exits 1 run --node mutant:P01 --seeds 1..50 --out found
(ulimit -f 1; "$raftsim" run --node mutant:P01 --seeds 1..50 --out found 2>&1; echo "exit $?") | cat >out
has out "promise-durable/vote-not-durable"
has out "File too large"
has out "exit 5"
expect 1 "violation election-safety" replay found/*.run
! (ulimit -f 1; "$raftsim" list >limited 2>err) || fail "a full disk on standard output is not reported"

# The JUnit file must not inherit the descriptor of a closed standard output.
! "$raftsim" run --seeds 1..3 --junit closed.xml >&- 2>err || fail "a closed standard output is not reported"
has closed.xml 'failures="0" errors="0"'

# When the reader exits, raftsim dies silently from SIGPIPE, like any filter. The trace is longer than a pipe holds.
for format in text json; do
    { "$raftsim" run --seed 1 --steps 10000 --trace --format $format 2>err; echo $? >status; } | head -n 1 >out
    equal "$(cat status)" 141 "the exit code of a trace as $format into head"
    is_empty err
done
finish
