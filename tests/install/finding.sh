#!/bin/sh
# finding.sh RAFTSIM - an installed program finds a bug, and writes its scenario and a whole HTML report. Passing campaigns need none of that
# code. The script needs nothing else, so it runs on any system of these tests.
set -eu
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
status=0
"$1" run --node hosted:P03 --nodes 3 --out "$out" >"$out/log" 2>&1 || status=$?
[ $status -eq 1 ] && grep -q '^expect no violation' "$out"/*.scn && grep -q '</html>' "$out"/*.html && exit
cat "$out/log"
echo "$1: exit status $status, but expected a finding with its scenario and its report"
exit 1
