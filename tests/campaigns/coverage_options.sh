#!/bin/sh
# coverage_options.sh RAFTSIM - --until-covered fails if the seeds run out, and --sequences changes no run.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

expect 3 "too few seeds" run --until-covered 100 --seeds 1..5 --junit seeds.xml
has seeds.xml '<failure type="coverage"'
tail -n 1 out | grep -q ' 0 failed, 1 error (' || fail "the last line counts no error"

expect 0 "1 of 3; never: it restarts with its vote" run --seeds 1..5 --profile calm --sequences
expect_json 0 'summary.sequences["a vote survives a crash"] | has("told")' run --seeds 1..20 --sequences
digest=$(query summary.digest)
expect_json 0 "summary.digest == \"$digest\"" run --seeds 1..20
finish
