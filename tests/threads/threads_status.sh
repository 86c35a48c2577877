#!/bin/sh
# threads_status.sh RAFTSIM - a status that meets a held lock is deferred without a declaration, but not for ever. If it takes no
# lock, the finding says that it may be half done.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

# shellcheck disable=SC2086 # A compiler may have several words.
${CC:-cc} -shared -fPIC -w -D_GNU_SOURCE -I"$root/include" -I"$root/sdk/c/include" "$nodes/locking_node.c" -o node.so || exit 1
set -- run --node ./node.so --nodes 3 --steps 300 --no-shrink -j 1
export CASE

for CASE in 'mutex status asserts' 'rwlock status sleeps' 'mutex entry' 'futex status asserts' 'futex status nested sleeps'; do
    expect 0 '5 passed' "$@" --seeds 1..5 --check-determinism
done

CASE=mutex
expect 1 'may be false' "$@" --seeds 1..5
prints 'the status of n'

# A node that stands still during a short sleep under its lock has not held that lock for long. Its half-done term stays hidden.
printf '%s\n' 'cluster 3' 'mode manual' 'propose n1 "x=1"' 'at 10s' 'propose n1 "x=2"' 'expect term n1 0' >paused.scn
CASE='mutex status sleeps'
expect 0 '1 passed' replay --node ./node.so paused.scn

# The lock that is never released stops hiding the node, and the one that guards its changes still does so during syncs.
printf '%s\n' 'cluster 3' 'run 5s' 'expect leader any' >forgets.scn
CASE='mutex status forgets'
exits 0 replay --node ./node.so forgets.scn
CASE='futex status forgets'
expect 1 'status blocks' replay --node ./node.so forgets.scn
finish
