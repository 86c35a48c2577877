#!/bin/sh
# lint.sh RAFTSIM - runs javac with all warnings, and Checkstyle, on the SDK, its template and its tests. Checkstyle
# also covers the adapter of MicroRaft.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
cp -R "$sdk/." .
succeeds javac --release 17 -Xlint:all -Xdoclint:all,-missing -Werror -d classes src/main/java/*/*.java \
    template/src/main/java/*/*.java tests/*.java
mkdir tests/microraft
cp -R "$root/adapters/microraft/src" "$root/adapters/microraft/reproduce" tests/microraft
succeeds env MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" mvn --batch-mode --no-transfer-progress checkstyle:check
finish
