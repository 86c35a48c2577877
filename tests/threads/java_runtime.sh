#!/bin/sh
# java_runtime.sh RAFTSIM - in the JVM's threaded mode, files behave as real ones do, threads and clocks belong to the node, a status is
# deferred, and what is not simulated is a finding.
# suite: all
# shellcheck source=tests/threads/lib.sh disable=SC2016
. "$(dirname "$0")/lib.sh"
use_java_threads
# shellcheck disable=SC2086 # The command has several words.
command_exits 0 $javac -sourcepath "$root/sdk/java/src/main/java" "$root"/sdk/java/tests/threads/*.java
# The name Thread must not share the class ThreadCalls.
java_node node.sh '-Draftsim.shared=Thread,FileCalls,Commands\$Sleepy' "-Djava.util.prefs.userRoot=$work" \
    --add-opens java.base/jdk.internal.raftsim=ALL-UNNAMED -cp target/classes Commands

# The sync takes longer than a sleep may defer the status. The second incarnation must find nothing of the first but its files.
printf '%s\n' 'cluster 1' 'set sync-time 400ms..401ms' 'propose n1 "first"' 'run 8s' 'crash n1 keep 1000' 'restart n1' \
    'propose n1 "second"' 'run 2s' >calls.scn
cp target/classes/Commands.class before
expect 0 '1 passed' replay --node ./node.sh --trace calls.scn
equal "$(grep -c 'all is done' out)" 2 "the commands that have ended"
cmp before target/classes/Commands.class || fail "a node has changed a real file"
[ ! -e relative ] || fail "a node has created a real file"
"$jdk/bin/java" -XX:TieredStopAtLevel=1 -Djava.io.tmpdir="$work" -cp target/classes FileCalls "$work/real" >expected
grep -o 'file call .*' out | head -n "$(wc -l <expected)" | diff expected - || fail "the simulated files differ from real ones"
[ "$(grep -c ' timer ' out)" -lt 600 ] || fail "each tick of a millisecond has an event"
grep -o 'draws \[.*' out >draws
# Now the main method initializes the JDK's logging, which creates a thread. The first node did so before, and must not have noticed.
export LEVEL=FINE
exits 0 replay --node ./node.sh --trace calls.scn
grep -o 'draws \[.*' out >>draws
equal "$(wc -l <draws) $(sort -u draws | wc -l)" '4 2' "the number of draws, and of different ones"

# The note about a status that is half done names a way out that Java has.
command_exits 1 env UNLOCKED=1 "$raftsim" replay --node ./node.sh calls.scn --check all,monotonic
tr -s ' \n' ' ' <out >joined
has joined 'or return a null status'

# An injected error reaches a node that has not declared any. A store to a mapping cannot fail, so its sync must make it durable.
printf '%s\n' 'cluster 1' 'set file-errors on' 'disk n1 fail write' 'propose n1 "create"' 'run 1s' 'disk n1 fail write' \
    'propose n1 "store"' 'run 1s' 'crash n1' 'restart n1' 'propose n1 "read"' 'run 1s' >errors.scn
command_exits 0 env ERRORS=1 "$raftsim" replay --node ./node.sh --trace --expect pass errors.scn
prints 'handled Input/output error' 'the file has 2' 'the file has 7'

# raftsim would start another JVM for each finding, so these events come from a file. Each node gets a timer after its command.
# The first one is asked for no status, so it does not fail. Nor does the one that naps, for which the late timer is a pause.
handle=0
for command in hibernate hibernate nap starve deadlock throw exit listen select spawn load symlink preferences dump offset cycle refuse \
    complain sabotage bean shared; do
    handle=$((handle + 1))
    jq -cn --argjson node $handle --arg command $command '{node: $node, now_us: 0, wall_us: 0} |
        . + {event: "start", wants_status: ($node > 1), config: ({id: 1, node_count: 1, voters: [1], seed: 1, lease_us: 0} +
            ([("election_min_us", "election_max_us", "heartbeat_us", "batch_max", "window", "chunk_max", "compact_after") | {(.): 300000}] | add))},
        . + {event: "propose", request: 1, command: ($command | @base64)},
        . + {event: "timer", timer: 4503599627370495, now_us: 4000000}'
done >events
command_exits 1 env LOGGING=1 RAFTSIM_PIPE=1 ./node.sh 3<events 4>calls
prints 'a thread waits in the initializer of a class that all nodes share' 'Commands$Sleepy.<init>(Commands.java:'
holds 'map(select(.is_in_status).kind) == ["IllegalStateException in Commands.status", "status blocks"]' calls
jq -r 'select(.call == "panic").kind' calls >kinds
diff - kinds <<'END' || fail "the findings differ"
IllegalStateException in Commands.status
status blocks
deadlock: Commands.deadlock, Commands.lockBoth
NumberFormatException in Commands.propose
exit in Commands.propose
unsupported call: new ServerSocket
unsupported call: Selector.open
unsupported call: ProcessBuilder.start
unsupported call: System.loadLibrary
unsupported call: Files.createSymbolicLink
unsupported call: Preferences.userRoot
unsupported call: HotSpotDiagnostic.dumpHeap
unsupported call: AtomicIntegerFieldUpdater.newUpdater
deadlock: Commands$Egg.$initialize, Commands$Hen.$initialize
Error in Commands.propose
END
has calls 'only logged: java.lang.Error'
has calls '"internal_error","text":"NullPointerException at Scheduler.java:'
for file in .java heap.hprof; do [ ! -e $file ] || fail "a node has created the real file $file"; done
equal "$(grep -c is_deferred calls)" 5 "the statuses that were deferred first"
lacks calls cgroups
matches calls 'Commands\.lockBoth \(Commands\.java:[0-9]+\)'
finish
