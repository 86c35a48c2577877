# threaded_java_lib.sh - sourced by the build.sh of an adapter for a Java library with threads, after build_lib.sh.
# shellcheck shell=sh disable=SC2154

# take_classes MODULE... - the compiled classes of these modules of the checkout $path, if there is one, will precede those of the
# pinned release. Part of such a library's source is generated, so its own build compiles it. Old classes would hide a change.
take_classes() {
    [ -n "$path" ] || return 0
    for _module; do
        _classes=$path/$_module/target/classes
        [ -d "$path/$_module/src/main/java" ] || unsupported "$path is not a checkout of ${here##*/}: it has no $_module/src/main/java"
        [ -d "$_classes" ] || unsupported "$path has no compiled $_module: run mvn compile there"
        _newest=$(find "$path/$_module/src/main/java" "$_classes" -type f \( -name '*.java' -o -name '*.class' \) -printf '%T@ %p\n' |
            sort -n | tail -n 1 | cut -d ' ' -f 2-)
        case $_newest in *.java) unsupported "$_newest is newer than its classes: run mvn compile in $path" ;; esac
        copy_files "$_classes" "$work/checkout" .
    done
}

# maven_build GROUP - builds $output from the current project, whose library has that group on Maven Central. The libraries of the
# pinned release must match the file checksums. $output.d gets a copy of the SDK, whose runtime starts the JVM.
maven_build() {
    if ! MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}" mvn --batch-mode --quiet --strict-checksums \
        ${version:+"-Dlibrary.version=$version"} validate compiler:compile dependency:copy-dependencies >"$work/log" 2>&1; then
        if grep -qE "Could not find artifact $1:|$1:[^ ]* was not found" "$work/log"; then
            unsupported "${here##*/} $version is not a release on Maven Central"
        fi
        cat "$work/log" >&2
        exit 1
    fi
    [ -n "$version" ] || (cd target/lib && LC_ALL=C sh -c 'sha256sum -- *.jar') | diff checksums - >&2 ||
        { echo "the libraries differ from $here/checksums" >&2 && exit 1; }
    rm -rf "$output.d"
    copy_files "$root/sdk/java" "$output.d/sdk" src threads
    jar -J-XX:TieredStopAtLevel=1 --create --no-compress --file "$output.d/adapter.jar" \
        -C target/classes adapter -C src/main/resources META-INF/services
    cp target/lib/*.jar "$output.d"
    [ -z "$path" ] || mv "$work/checkout" "$output.d"
    install -m 755 node.sh "$output"
    "$output.d/sdk/threads/java.sh" --prepare
}
