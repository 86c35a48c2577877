#!/bin/sh
# java_runtime.sh RAFTSIM - in the JVM's threaded mode, files behave as real ones do, threads and clocks belong to the node, a status is
# deferred, and what is not simulated is a finding. Each replay has several scenarios, because a JVM takes a second to start.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
use_java_threads
# shellcheck disable=SC2086 # The command has several words.
command_exits 0 $javac -sourcepath "$root/sdk/java/src/main/java" "$root"/sdk/java/tests/threads/*.java
printf '#!/bin/sh\nexec "%s" -cp target/classes Commands\n' "$threads_sdk/java.sh" >node.sh
chmod +x node.sh

# scenario NAME STATEMENT... - writes NAME.scn, in which a single word stands for that command of Commands.java.
scenario() {
    _name=$1
    shift
    printf '%s\n' 'cluster 1' 'set sync-time 5ms..6ms' "$@" | sed 's/^[a-z]*$/propose n1 "do &"\nrun 4s/' >"$_name.scn"
}

scenario calls files threads 'crash n1' 'restart n1' threads sync nap overwrite draws
cp target/classes/Commands.class before
expect 0 '2 passed' replay --node ./node.sh --trace calls.scn calls.scn
prints 'done files' 'done threads' 'done sync' 'done nap' 'done overwrite'
cmp before target/classes/Commands.class || fail "a node has changed a real file"
[ ! -e relative ] || fail "a node has created a real file"
"$jdk/bin/java" -XX:TieredStopAtLevel=1 -Djava.io.tmpdir="$work" -cp target/classes FileCalls "$work/real" >expected
grep -o 'file call .*' out | head -n "$(wc -l <expected)" | diff expected - || fail "the simulated files differ from real ones"
[ "$(grep -c ' timer ' out)" -lt 400 ] || fail "each tick of a millisecond has an event"
grep -o 'draws \[.*' out >draws
exits 0 replay --node ./node.sh --trace calls.scn
grep -o 'draws \[.*' out >>draws
equal "$(wc -l <draws) $(sort -u draws | wc -l)" '3 1' "the number of draws, and of different ones"

mkdir failing
for name in hibernate starve deadlock throw exit listen select spawn load symlink; do scenario "failing/$name" "$name"; done
expect 1 '0 passed, 10 failed' replay --node ./node.sh failing
prints 'the status is half done' 'status blocks' 'deadlock: Commands.deadlock, Commands.lockBoth' \
    'NumberFormatException in Commands.propose' 'exit in Commands.propose' 'unsupported call: new ServerSocket' \
    'unsupported call: Selector.open' 'unsupported call: ProcessBuilder.start' 'unsupported call: System.loadLibrary' \
    'unsupported call: Files.createSymbolicLink'
finish
