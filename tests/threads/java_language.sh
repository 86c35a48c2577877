#!/bin/sh
# java_language.sh RAFTSIM - in the JVM's threaded mode, classes and the JDK's monitors and defaults behave in each incarnation as on a
# plain JVM, and the receiver of a call decides whether it has a preemption point.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
use_java_threads
sources=$root/sdk/java/tests/threads
# shellcheck disable=SC2086 # The command has several words.
command_exits 0 $javac -sourcepath "$root/sdk/java/src/main/java" "$sources"/*Probes.java "$sources/PointCalls.java"

export PROBES=ClassProbes,JdkProbes
"$jdk/bin/java" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -Duser.timezone=UTC -Duser.language=en -Duser.country=US \
    -cp target/classes Probes >plain || fail "the probes fail on a plain JVM"
lacks plain THROWS
java_node probes.sh -cp target/classes Probes
printf '%s\n' 'cluster 2' 'propose n1 "a"' 'run 40s' 'propose n2 "b"' 'run 40s' 'crash n1 keep 1000' 'restart n1' 'propose n1 "c"' \
    'run 40s' >probes.scn
expect 0 'calls System.loadLibrary, which raftsim does not simulate' replay --node ./probes.sh --trace probes.scn
grep -o 'probe .*' out >simulated
cat plain plain plain | diff - simulated || fail "the probes differ from a plain JVM"

calls=15
java_node points.sh -cp target/classes PointCalls
echo 'cluster 1' >points.scn
for call in $(seq $calls); do printf '%s\n' 'stall n1 5ms nth 1' "propose n1 \"$call\"" 'run 10ms'; done >>points.scn
exits 0 replay --node ./points.sh --trace points.scn
equal "$(grep -c 'is right' out)" $calls "the calls with the right points"
equal "$(grep -cE 'stall of .*\(PointCalls\.java:[1-9]' out)" 10 "the stalls with a source line"
finish
