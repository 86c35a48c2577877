#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - compiles the adapter and the SDK with Maven. OUTPUT is a script that starts the JVM
# with the classes and libraries in OUTPUT.d.
# output: program
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
case $version in
0.[0-4] | 0.[0-4].*) unsupported "MicroRaft $version is not supported: the adapter needs the storage interface of 0.5 or later" ;;
esac
case $(javac -version 2>&1) in
*'javac 1'* | *'javac 9'* | *'javac 2'[0-4]*) unsupported "the adapter of MicroRaft needs Java 25 or later" ;;
esac

copy_project sdk/java/src
if [ -n "$path" ]; then
    sources=$path/microraft/src/main/java
    [ -d "$sources/io" ] || unsupported "$path is not a checkout of MicroRaft: it has no microraft/src/main/java/io"
    copy_files "$sources" src/library io
fi
if ! MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}" mvn --batch-mode --quiet --strict-checksums \
    ${version:+"-Dmicroraft.version=$version"} validate compiler:compile dependency:copy-dependencies >"$work/log" 2>&1; then
    if grep -qE 'Could not find artifact io.microraft:|io.microraft:microraft:[^ ]* was not found' "$work/log"; then
        unsupported "MicroRaft $version is not a release on Maven Central"
    fi
    cat "$work/log" >&2
    exit 1
fi
rm -rf "$output.d"
mkdir "$output.d"
jar -J-XX:TieredStopAtLevel=1 --create --no-compress --file "$output.d/adapter.jar" -C target/classes .
cp target/lib/*.jar "$output.d"
install -m 755 node.sh "$output"
# raftsim starts a JVM for every replay. One start of a node now records its classes, which later JVMs load ready-made.
RAFTSIM_PIPE=1 "$output" -XX:ArchiveClassesAtExit=classes.jsa 3<start.jsonl 4>/dev/null
