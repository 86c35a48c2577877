#!/bin/sh
# mutant.sh RAFTSIM PATCH PROFILE - a campaign finds the mutant with a check that its patch names, and the saved run replays to
# the same violation.
set -eu
raftsim=$1 patch=$2 profile=$3
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
field() { sed -n "/^---/q; s/^$1: *//p" "$patch"; }
id=$(field id) expected=$(field checks)
node=mutant:$id
[ -z "$(field host.h-only)" ] || node=hosted:$id

found=0
"$raftsim" run --node "$node" --seeds 1..40000 --nodes 3..5 --profile "$profile" --no-shrink \
    --out "$out" --format json >"$out/found" || found=$?
[ "$found" -eq 1 ] || [ "$found" -eq 3 ] || { echo "$id: exit $found, not 1 or 3"; exit 1; }
finding() { jq -r "select(.type == \"finding\").$1" "$out/found"; }
check=$(finding check)
case " $expected " in
*" $check "*) ;;
*) echo "$id: found by '$check', expected one of: $expected"; exit 1 ;;
esac

status=0
"$raftsim" replay "$(finding artefact)" --format json >"$out/again" || status=$?
[ "$status" -eq "$found" ] || { echo "$id: its replay exits $status, not $found"; exit 1; }
again=$(jq -r '.. | .check? // empty' "$out/again" | sort -u)
[ "$again" = "$check" ] || { echo "$id: its replay fires '$again'"; exit 1; }
echo "$id: found by $check: $(finding text)"
