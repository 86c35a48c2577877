#!/bin/sh
# threads_template_full.sh RAFTSIM [SEEDS] - the project of `new-node cpp --threads` passes a long campaign, has the same runs however
# it is linked, and shows each of three usual mistakes as a short scenario.
# suite: full
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require c++ make

exits 0 new-node cpp --threads project
cd project || exit 1

# ---- the correct node ----

command_exits 0 make LDFLAGS=
mv libnode.so shared.so
command_exits 0 make
expect_json 0 'summary.runs == 150' run --node ./libnode.so --seeds 1..150 --check-determinism -j 2
same="summary.digest == \"$(query summary.digest)\""
expect_json 0 "$same" run --node ./shared.so --seeds 1..150 -j 1
exits 0 replay --node ./libnode.so "$root/scenarios"
exits 0 run --node ./libnode.so --seeds "151..${2:-650}" --warnings-as-errors

# ---- mistakes ----

# finds PATCH CHECKS - with that patch, the first finding is of one of the checks, and its scenario fails only with the patch.
finds() {
    checks=$2
    apply_patch "$1"
    command_exits 0 make CXXFLAGS=-O1
    rm -rf raftsim-out
    expect_json 1 "finding.signature | test(\"^($checks)\")" run --node ./libnode.so --seeds 1..5000 --check "$(all_checks)"
    scenario=$(echo raftsim-out/*.scn)
    length=$(grep -cvE '^(#|$|title |reference |kept |node |cluster |mode |set |seed |checks )' "$scenario")
    [ "$length" -le 40 ] || fail "$checks: the scenario has $length statements"
    echo "$(query finding.signature): $length statements"
    still_fails --node ./libnode.so "$scenario"
    exits 0 replay --node ./shared.so "$scenario"
    apply_patch "$1" --reverse
}

finds cpp_unsynced_journal 'promise-durable|commit-quorum'
finds cpp_lock_order panic/panicked/deadlock
finds cpp_role_before_lock 'log-matching|committed-durability|state-machine-safety'
finish
