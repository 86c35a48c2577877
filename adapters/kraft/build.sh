#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - compiles the adapter and the SDK with Maven. OUTPUT is a script that starts the JVM
# with the classes and libraries in OUTPUT.d.
# output: program
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
case $version in
[0-3].* | 4.[0-3] | 4.[0-3].*) unsupported "Kafka $version is not supported: the adapter needs the interfaces of 4.4 or later" ;;
esac
case $(javac -version 2>&1) in
*'javac 1'* | *'javac 9'* | *'javac 2'[0-4]*) unsupported "the adapter of KRaft needs Java 25 or later" ;;
esac

copy_project sdk/java/src
# Much of Kafka's source is generated, so a checkout is compiled by its own build. Old classes would hide a change.
if [ -n "$path" ]; then
    [ -d "$path/raft/src/main/java" ] || unsupported "$path is not a checkout of Kafka: it has no raft/src/main/java"
    for module in clients server-common raft; do
        classes=$path/$module/build/classes/java/main
        [ -d "$classes/org" ] || unsupported "$path has no compiled $module: run ./gradlew :raft:classes there"
        newest=$(find "$path/$module/src/main/java" "$classes" -type f \( -name '*.java' -o -name '*.class' \) -printf '%T@ %p\n' |
            sort -n | tail -n 1 | cut -d ' ' -f 2-)
        case $newest in *.java) unsupported "$newest is newer than its classes: run ./gradlew :raft:classes in $path" ;; esac
        copy_files "$classes" target/classes org
    done
fi
if ! MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}" mvn --batch-mode --quiet --strict-checksums \
    ${version:+"-Dkafka.version=$version"} validate compiler:compile dependency:copy-dependencies >"$work/log" 2>&1; then
    if grep -qE 'Could not find artifact org.apache.kafka:|org.apache.kafka:[^ ]* was not found' "$work/log"; then
        unsupported "Kafka $version is not a release on Maven Central"
    fi
    cat "$work/log" >&2
    exit 1
fi
rm -rf "$output.d"
mkdir "$output.d"
jar -J-XX:TieredStopAtLevel=1 --create --no-compress --file "$output.d/adapter.jar" -C target/classes .
cp target/lib/*.jar "$output.d"
install -m 755 node.sh "$output"
# raftsim starts a JVM for every replay. One start of a node now records its classes, which later JVMs load ready-made. The node
# elects itself, on a disk whose answer to every call is 1. The JVM then fails, because that answer is no event.
{ cat start.jsonl && yes '{"result":1,"names":[],"read":0,"bytes":""}'; } |
    RAFTSIM_PIPE=1 "$output" -XX:ArchiveClassesAtExit=classes.jsa 3<&0 4>"$work/calls" 2>"$work/log" || true
grep -q '"role":"leader"' "$work/calls" || { tail -n 2 "$work/calls" | cat - "$work/log" >&2 && exit 1; }
