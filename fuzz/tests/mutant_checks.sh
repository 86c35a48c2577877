#!/bin/sh
# mutant_checks.sh RAFTSIM [LIBRARY...] - each check is named by a mutant, which runs through host.h unless the check needs node.h.
# With the absolute paths of the state machines' mutants, each check must also find one of its mutants while all others are off.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
shift
libraries=$(printf '%s\n' "$@")

# field PATCH KEY - prints the first word of that line of the head.
field() { sed -n "/^---/q; s/^$2: *\([^ ]*\).*/\1/p" "$1"; }

# naming CHECK DIRECTORY - prints the patches that name the check. Those that name it first are found soonest, and so come first.
naming() {
    grep -lE "^checks: $1( |\$)" "$root/fuzz/$2"/*.patch
    grep -lE "^checks: .* $1( |\$)" "$root/fuzz/$2"/*.patch
}

# finds CHECK INTERFACE PATCH SEEDS
finds() {
    id=$(field "$3" id) profile=$(field "$3" profile)
    case $2 in
    machine.h) subject=--machine=$(echo "$libraries" | grep "_$id\.so\$") ;;
    node.h) subject=--node=mutant:$id ;;
    host.h) subject=--node=hosted:$id ;;
    esac
    "$raftsim" run "$subject" --profile "${profile:-mixed}" --check "$1" --seeds "$4" --no-shrink --format json >out 2>err
    [ "$(query finding.check)" = "$1" ] && echo "$1 finds $id in seed $(query finding.seed)"
}

# finds_any CHECK INTERFACE - the patches in the file `patches` take turns, because some of them need far more seeds than others.
finds_any() {
    for seeds in 1..100 101..1000 1001..10000; do
        while read -r patch; do
            if finds "$1" "$2" "$patch" $seeds </dev/null; then return; fi
        done <patches
    done
    return 1
}

exits 0 list checks
awk '{ print $1, $2 == "machine.h" ? "machine.h" : $3 == "node.h" ? "node.h" : "host.h" }' out >checks
[ "$(wc -l <checks)" -ge 38 ] || fail "the list has fewer than 38 checks"
while read -r check interface; do
    [ "$check" != key-value ] || continue # The core is no store; tests/checks/key_value has wrong ones.
    case $interface in
    machine.h) naming "$check" machine_mutants ;;
    node.h) naming "$check" mutants ;;
    host.h) naming "$check" mutants | xargs -r -d '\n' grep -L '^node.h-only: ' ;;
    esac >patches
    if [ ! -s patches ]; then
        fail "no mutant of $interface names the check $check"
    elif [ -n "$libraries" ]; then
        finds_any "$check" "$interface" || fail "$check alone finds none of its mutants in 10,000 seeds"
    fi
done <checks
finish
