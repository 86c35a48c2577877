#!/bin/sh
# explore_hang.sh RAFTSIM - explore reports a node that hangs, with the path, and keeps to --time and signals whatever the node
# does. The node is the core, with the fault that $FAULT names.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

build_node faulty

# explores FAULT CODE TEXT OPTION... - the search exits by itself, long before the default of --hang-after.
explores() {
    fault=$1 code=$2 text=$3
    shift 3
    command_exits "$code" env FAULT="$fault" timeout -s KILL 20 "$raftsim" explore --node ./faulty.so --proposals 0 --out "$fault" "$@"
    prints "$text"
}

explores spin 1 'does not return in n1' --timeouts 1 --time 1s
has out 'deliver n2 -> n1 vote-reply'
printf 'expect leader n1\n' | cat spin/*-hung.scn - >path.scn
FAULT=none "$raftsim" replay path.scn >out || fail "the saved path does not lead to the hang: $(cat out)"
explores sleep 1 hung --timeouts 1 --hang-after 1s -j 2 --format json
holds 'finding.kind == "hung"'
explores terminate 130 'does not return in n1' --timeouts 1 -j 2
explores start 1 'hangs before the search begins' --time 1s

# A slow node is not hung. The search stops within a batch of states, and can be resumed from there.
explores slow 3 'reached its time limit' --timeouts 2 --time 1s --continue saved
explores none 0 'no check fails' --timeouts 2 --continue saved
resumed=$(grep ' states, ' out)
explores none 0 "$resumed" --timeouts 2

explores crash 1 'cut short' --timeouts 1
has out 'in step'
has out 'shrink crash/faulty.so-explored-aborted-shrunk.scn -o crash/faulty.so-explored-aborted-shrunk.scn'
finish
