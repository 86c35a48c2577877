#!/bin/sh
# benchmarks.sh RAFTSIM - `detect` counts the trials that find a mutant, and `bench` prints its results as JSON.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

expect 0 "mixed: 2 of 2" detect --mutants P01,mutant:R01 --trials 3 --budget 9s -q
expect 0 "explore: 2 of 2" detect --mutants C01,P03 --trials 3 --method explore -q
expect_json 0 'any([.seen_by, .found, .of] == ["client", 2, 2])' detect --mutants R01 --trials 2 --client --budget 9s -q
expect 0 "shrunk" detect --mutants P01 --trials 1 --shrink 1 --method swarm -q
# Only the model checker, and a bug that host.h cannot show, run through node.h.
rows='map([.node, .method, .interface, .run_as] | join(" "))'
expect_json 0 "$rows"' == ["mutant:D04 swarm node.h mutant:D04", "mutant:P01 swarm host.h hosted:P01"]' \
    detect --mutants D04,P01 --trials 1 --method swarm -q
expect_json 0 "$rows"' == ["mutant:P01 swarm node.h mutant:P01"]' detect --mutants P01 --trials 1 --method swarm --interface node.h -q
rejects "expected one of 'raftsim list nodes'" run --node hosted:D04
# A bug that node.h cannot show always runs through host.h.
expect_json 0 "$rows"' == ["hosted:CS03 swarm host.h hosted:CS03"]' detect --mutants CS03 --trials 1 --method swarm --interface node.h -q
rejects "these mutants need host.h" detect --mutants hosted:CS03 --method explore
rejects "expected one of 'raftsim list nodes'" run --node mutant:CS03
rejects "--profile 'none': expected one of 'raftsim list profiles'" run --node hosted:raft --profile none
# `run` repeats a trial, and `replay` its saved run.
exits 0 detect --mutants E02 --level 1 --trials 1 --method mixed -q --format json
seed=$(query '.[0].tries[0].seed' out)
expect 1 "injected bug: " run --node hosted:E02 --level 1 --seed "$seed" --no-shrink --out trial
expect 1 "$(grep -o '^violation [a-z-]*' out || echo 'a violation in the trial')" replay trial/*.run
# A cluster without faults cannot show this bug.
expect 3 "0 of 1" detect --mutants R09 --trials 1 --budget 1s --method calm -q

expect_json 0 'any(.. | objects; has("settled"))' bench --quick
finish
