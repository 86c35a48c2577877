#!/bin/sh
# findings.sh RAFTSIM LIBRARY SCENARIO... - each scenario reproduces its finding.
set -eu
raftsim=$1 library=$2
shift 2
for scenario in "$@"; do
    if grep -q '^kept ' "$scenario"; then
        "$raftsim" replay "$scenario" --node "$library" --expect pass | grep '^FAIL .*: reproduced the ' ||
            { echo "FAILED: $scenario does not reproduce its finding"; exit 1; }
        continue
    fi
    "$raftsim" replay "$scenario" --node "$library"
    # These two accept any crash, so a comment names the one that is meant.
    if grep -qE '^expect (death|violation panic)' "$scenario"; then
        message=$(sed -n 's/^# Crashes with: //p' "$scenario")
        [ -n "$message" ] || { echo "FAILED: $scenario does not name its crash"; exit 1; }
        "$raftsim" replay "$scenario" --node "$library" --expect pass 2>&1 | grep -F "$message" ||
            { echo "FAILED: $scenario does not crash with: $message"; exit 1; }
    fi
done
