#!/bin/sh
# run.sh RAFTSIM - the Java template passes its acceptance test, and every event and call crosses the SDK intact.
# Maven is slow, so it runs only with FULL=1.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require javac java jfr
javac='javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -cp target/classes -d target/classes'
node=./node.sh source=src/main/java/sample/Raft.java build="$javac src/main/java/*/*.java" runner='mvn --batch-mode --quiet test'

# The user's own options do not displace those of raftsim. The sockets of the JVM are removed.
answers_jstack() {
    start env JDK_JAVA_OPTIONS=-Xss2m "$raftsim" run --node $node --time 300s -j 1
    wait_for find_jvm
    command_exits 0 jstack "$jvm"
    prints 'raftsim.'
    kill -TERM "$pid" && wait "$pid"
    grep -q ' 0 failed' background.out || fail "the campaign has failed: $(cat background.out background.err)"
    [ ! -e "/tmp/.java_pid$jvm" ] || fail "the socket of the JVM remains"
}

# The worker of a campaign is killed, idle or busy, and the process of a replay ends by itself.
fills_recording() {
    for command in "run --seed 1 --steps 10" "run --time 10s -j 1" "replay elect.scn"; do
        printf '%s\n' 'cluster 1' 'run 1s' >elect.scn
        rm -f node.jfr
        # shellcheck disable=SC2086 # The command has several words.
        command_exits 0 env JDK_JAVA_OPTIONS=-XX:StartFlightRecording=filename=node.jfr "$raftsim" $command --node $node
        command_exits 0 jfr summary node.jfr
        matches out '^ *jdk.Shutdown  *1 '
        is_full || break
    done
}

# find_jvm - sets $jvm to the program of a worker, once that has begun to serve.
# shellcheck disable=SC2317 # wait_for calls it.
find_jvm() {
    for jvm in $(children "$pid" | while read -r worker; do children "$worker"; done); do
        [ "$(awk '{ print $14 }' "/proc/$jvm/stat" 2>/dev/null || echo 0)" -lt 50 ] || return 0
    done
    return 1
}

if is_full; then
    require mvn
    export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
    accept_template
    cp -R "$sdk" "$work/sdk"
    succeeds mvn --batch-mode --quiet --file "$work/sdk/pom.xml" package
    [ -f "$work/sdk/target/raftsim-$("$raftsim" --version | cut -d ' ' -f 2).jar" ] || fail "the JAR file lacks raftsim's version"
else
    generate
    builds
    exits 0 replay --node $node scenarios
    passes_seeds 8
    survives_file_errors 12
    runner="$javac $source && raftsim run --node $node --seeds 1..50 --no-shrink"
    detects sync
    is_confined
    builds
    answers_jstack
    checks_reports
fi
builds # The earlier tests leave the classes of a changed node.
fills_recording

# shellcheck disable=SC2086 # The command has several words.
succeeds $javac "$sdk/tests/Calls.java" "$sdk/tests/Storage.java" "$sdk/tests/Encoding.java" "$sdk/tests/Retry.java"
succeeds java -ea -cp target/classes Encoding
for class in Calls Storage Retry; do
    edit $node $class.sh "s/sample\.Raft/$class/"
    chmod +x $class.sh
done

expect 1 'IllegalStateException: all storage tests have passed' run --node ./Storage.sh --seeds 1..1 --no-shrink
matches out ' explain panic/.*Storage.main$'

printf '%s\n' 'cluster 1' 'mode manual' 'disk n1 fail sync' 'propose n1 "x"' settle >retry.scn
expect 0 '2 failures, 1 kept' replay retry.scn --node ./Retry.sh --trace

# Line numbers and the hash of the classes vary.
sed -n 's/^> //p' "$sdk/tests/transcript.txt" >events
sed -n 's/^< //p' "$sdk/tests/transcript.txt" >expected
succeeds env RAFTSIM_PIPE=1 ./Calls.sh 3<events 4>calls
sed -e 's/\.java:[0-9]*/.java/g' -e 's/"build":"[0-9a-f]*"/"build":""/' calls | diff expected - ||
    fail "the calls differ from transcript.txt"
command_exits 2 ./Calls.sh
prints 'raftsim run --node'
finish
