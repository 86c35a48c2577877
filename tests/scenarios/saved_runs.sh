#!/bin/sh
# saved_runs.sh RAFTSIM - a saved run replays, also on another build, and a malformed one is rejected with its cause.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
suspect='finding | .kind == "suspect" and .check == "promise-durable"'

search 20 '.check == "promise-durable"' --node mutant:P01
exits 1 run --node mutant:P01 --seed "$seed" --check promise-durable --no-shrink --out found
mv found/*.run saved.run
expect 3 "suspect promise-durable" replay saved.run
expect_json 3 "$suspect" replay saved.run
expect_json 3 "$suspect" replay saved.run --no-fork
expect 0 "page.html" report saved.run -o page.html
has page.html "suspect promise-durable"
rejects "--output: cannot write no/such/page.html" report saved.run -o no/such/page.html

# The name does not decide the format, and compression is optional.
cp saved.run saved.bin
expect_json 3 "$suspect" replay saved.bin
# shellcheck disable=SC2016 # The inner shell expands it.
command_exits 3 sh -c 'cat saved.run | "$0" replay /dev/stdin' "$raftsim"
prints "suspect promise-durable"
gzip -dc <saved.run >plain
expect_json 3 "$suspect" replay plain

head -n 40 plain >short
rejects "short:41:1: the file is truncated" replay short
head -c 300 saved.run >torn
rejects "or truncated" replay torn
edit plain version 's/^raftsim-run 1/raftsim-run 7/'
rejects "version:1:13: " replay version
prints "version 7; expected 1"
edit plain nobody 's/^node .*/node mutant:X99/'
rejects "node 'mutant:X99': expected one of 'raftsim list nodes'" replay nobody
edit plain digest 's/^digest .*/digest 0000000000000001/'
expect 4 "the same build" replay digest

# Another build replays the actions, or the choices if the file has no actions.
edit digest build 's/^build .*/build other/'
expect 3 "saved by build other" replay build
has err "its actions"
expect_json 3 "$suspect" replay build --no-fork
expect 3 "becomes candidate" replay build --trace
expect 0 'kept "promise-durable/' shrink build
expect 0 "other.html" report build -o other.html
has other.html "suspect promise-durable"
edit build choices '/^actions /,/^end$/{/^end$/!d;}'
expect 3 "this build does not reproduce the run" replay choices
finish
