#!/bin/sh
# mutant_scenarios.sh RAFTSIM DIR - each mutant has a scenario in the folder, which ends in the violation
# that it causes. No check fires when the correct node plays the same story.
set -eu
raftsim=$1 dir=$2
for node in $("$raftsim" list mutants | cut -d ' ' -f 1); do
    grep -qx "node $node" "$dir/${node#*:}.scn" || { echo "$dir/${node#*:}.scn does not play $node"; exit 1; }
done
"$raftsim" fmt --check "$dir"
"$raftsim" replay "$dir"
"$raftsim" replay "$dir" --node raft --expect pass
