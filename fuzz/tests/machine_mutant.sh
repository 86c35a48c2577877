#!/bin/sh
# machine_mutant.sh RAFTSIM PATCH LIBRARY - a campaign finds the mutant of a state machine, in each of ten tries, by a
# check that its patch names; the checks of Raft alone do not.
set -eu
raftsim=$1 patch=$2 library=$(realpath "$3")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
field() { sed -n "/^---/q; s/^$1: *//p" "$patch"; }

for try in 1 2 3 4 5 6 7 8 9 10; do
    status=0
    "$raftsim" run --machine "$library" --nodes 3..5 --seeds "${try}0001..$((try + 1))0000" --no-shrink --out "$work" \
        --format json >"$work/found" || status=$?
    # A run that depends on an address need not repeat, and is then rightly reported as nondeterminism.
    case $status in
    1) check=$(jq -r 'select(.type == "finding").check' "$work/found") ;;
    4) check=$(jq -r 'select(.type == "finding").kind' "$work/found") ;;
    *) echo "try $try: exit $status, not 1" && exit 1 ;;
    esac
    case " $(field checks) " in
    *" $check "*) ;;
    *) echo "found by '$check', expected one of: $(field checks)"; exit 1 ;;
    esac
done
"$raftsim" run --machine "$library" --nodes 3..5 --seeds 1..500 --out "$work" \
    --check all,-machine-reply,-machine-state,-machine-snapshot,-machine-query,-machine-invariant >"$work/alone" ||
    { echo "the checks of Raft alone find it:"; head -n 9 "$work/alone"; exit 1; }
echo "$(field id): found by $check in 10 of 10 tries"
