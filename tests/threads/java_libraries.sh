#!/bin/sh
# java_libraries.sh RAFTSIM - in the JVM's threaded mode, a logger with an ordinary configuration writes to the trace of each incarnation,
# and leaves it no thread or file. If the user insists on such an appender, the error names it. Other common libraries work.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require mvn
use_java_threads
cp -R "$root/sdk/java/tests/libraries" project
command_exits 0 env MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC" mvn --batch-mode --quiet --file project/pom.xml \
    validate org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory="$work/lib"
# shellcheck disable=SC2086 # The command has several words.
command_exits 0 $javac -cp 'lib/*' -sourcepath "$root/sdk/java/src/main/java:$root/sdk/java/tests/threads" project/*.java \
    "$root/sdk/java/tests/threads/Probes.java"
printf '%s\n' 'cluster 1' 'propose n1 "a"' 'run 1s' 'crash n1' 'restart n1' 'propose n1 "b"' 'run 1s' >twice.scn

# check_logger OPTION APPENDER JAR... - the option selects the project's configuration, which has that appender.
check_logger() {
    option=$1 appender=$2
    shift 2
    path=$(printf '%s:' "$@" lib/slf4j-api-*)project:target/classes
    java_node node.sh -cp "$path" Probes
    exits 0 replay --node ./node.sh --trace twice.scn
    equal "$(grep -c 'ERROR raft: line 300' out) $(grep -c 'threadsAndFiles: 1 false' out)" '2 2' "the incarnations that log with $1"
    java_node node.sh "$option" -cp "$path" Probes
    expect 2 "$appender" replay --node ./node.sh twice.scn
}

export PROBES=LogProbes
check_logger -Dlogback.configurationFile=logback.xml FileAppender lib/logback-*
if is_full; then
    check_logger -Dlog4j.configurationFile=classpath:log4j2.xml AsyncAppender lib/log4j-*
    check_logger -Dlog4j.configuration=log4j.properties FileAppender lib/*reload4j-*
    PROBES=LibraryProbes
    java_node node.sh -cp "$(printf '%s:' lib/lz4-* lib/caffeine-* lib/slf4j-api-*)target/classes" Probes
    exits 0 replay --node ./node.sh --trace twice.scn
    equal "$(grep -cE 'cache: value|compressor: LZ4Factory:Java|version: 2\.' out)" 6 "the right results"
fi
finish
