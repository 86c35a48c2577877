#!/bin/sh
# lint.sh RAFTSIM - runs javac with all warnings, and Checkstyle, on the SDK, its template and its tests. Checkstyle
# also covers the adapters in Java.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
cp -R "$sdk/." .
succeeds javac --release 25 -Xlint:all -Xdoclint:all,-missing -Werror -d classes src/main/java/*/*.java \
    template/src/main/java/*/*.java tests/*.java
# The threaded mode compiles only with its JDK, and partly into that JDK's own module.
jdk=$(threads/java.sh --jdk) || exit 1
javac="$jdk/bin/javac -J-XX:TieredStopAtLevel=1 -Xlint:all,-exports -Werror -XDignore.symbol.file"
exports='--add-exports java.base/jdk.internal.raftsim=ALL-UNNAMED --add-exports java.base/jdk.internal.vm=ALL-UNNAMED'
# shellcheck disable=SC2086 # These are lists of words.
{
    succeeds $javac --patch-module java.base=threads/base -d base threads/base/*/*/*.java threads/base/*/*/*/*.java
    succeeds $javac --patch-module java.base=base $exports -cp classes -d launcher threads/launcher/*/*.java
}
# The tests call System.loadLibrary to see it refused.
succeeds javac --release 25 -Xlint:all,-restricted -Werror -cp classes -d sample threads/template/src/main/java/*/*.java \
    tests/threads/*.java
for adapter in microraft kraft ratis sofajraft; do
    mkdir "tests/$adapter"
    cp -R "$root/adapters/$adapter/src" "$root/adapters/$adapter/reproduce" "tests/$adapter"
done
succeeds env MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" mvn --batch-mode --no-transfer-progress checkstyle:check
finish
