#!/bin/sh
# shrink_continuation.sh RAFTSIM - a shrink that its time limit or Ctrl-C cuts short names a command that completes it.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

let_nodes_write
build_node stopping_store store.so
search 20 '.check == "machine-invariant"' --machine ./store.so --nodes 3
exits 1 run --machine ./store.so --nodes 3 --seed "$seed" --no-shrink --out found

# continues FILE [RESULT] - the printed command turns the file, which says that it is incomplete, into a complete scenario.
continues() {
    has "$1" "To continue, run 'raftsim shrink'"
    [ $# -eq 1 ] || shift
    command=$(sed -n 's/.*shrinking was cut short; continue with: //p' out err)
    [ -n "$command" ] || fail "no command continues $1"
    sh -c "$command" >out 2>err || fail "$command: $(cat err)"
    lacks err 'cut short'
    lacks "$1" 'To continue'
    has "$1" 'kept "machine-invariant/'
    still_fails "$1"
}
export STOP=delay
expect 0 'cut short' shrink found/*.run --time 1s -o 'a b.scn'
has 'a b.scn' 'time limit'
unset STOP
continues 'a b.scn'

export STOP=interrupt
expect 130 'save the scenario on standard output as shrunk.scn' shrink found/*.run
cp out shrunk.scn
unset STOP
has shrunk.scn 'interrupted'
continues shrunk.scn shorter.scn

export STOP=interrupt
expect 130 'cut short' run --machine ./store.so --nodes 3 --seed "$seed" --out stopped
unset STOP
continues stopped/*.scn

expect 2 "No such file" shrink shrunk.scn -o nowhere/x.scn
finish
