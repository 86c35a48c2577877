#!/bin/sh
# mutant.sh RAFTSIM PATCH PROFILE PREFIX - a campaign finds the node PREFIX:ID with a check that its patch names, and the saved run
# replays to the same violation.
set -eu
raftsim=$1 patch=$2 profile=$3 prefix=$4
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
field() { sed -n "/^---/q; s/^$1: *//p" "$patch"; }
id=$(field id) expected=$(field checks)

finding() { jq -r "select(.type == \"finding\").$1" "$out/found"; }

# With all checks named, no time goes into the search for the harm of an early warning.
checks=$("$raftsim" list checks | cut -d ' ' -f 1 | paste -sd ,)

# A failed assertion in the mutant itself is no detection, so the campaign continues after it.
first=1
while :; do
    found=0
    "$raftsim" run --node "$prefix:$id" --seeds "$first..40000" --nodes 3..5 --profile "$profile" --no-shrink \
        --check "$checks" --out "$out" --format json >"$out/found" || found=$?
    [ "$found" -eq 1 ] || [ "$found" -eq 3 ] || { echo "$id: exit $found, not 1 or 3"; exit 1; }
    check=$(finding check)
    [ "$check" = aborted ] || break
    first=$(($(finding seed) + 1))
done
case " $expected " in
*" $check "*) ;;
*) echo "$id: found by '$check', expected one of: $expected"; exit 1 ;;
esac

status=0
"$raftsim" replay "$(finding artefact)" --check "$checks" --format json >"$out/again" || status=$?
[ "$status" -eq "$found" ] || { echo "$id: its replay exits $status, not $found"; exit 1; }
again=$(jq -r '.. | .check? // empty' "$out/again" | sort -u)
[ "$again" = "$check" ] || { echo "$id: its replay fires '$again'"; exit 1; }
echo "$id: found by $check: $(finding text)"
