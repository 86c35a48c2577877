#!/bin/sh
# lint.sh RAFTSIM - runs javac with all warnings, and Checkstyle, on the SDK, its template and its tests. Checkstyle
# also covers the adapters of MicroRaft and KRaft.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
cp -R "$sdk/." .
succeeds javac --release 17 -Xlint:all -Xdoclint:all,-missing -Werror -d classes src/main/java/*/*.java \
    template/src/main/java/*/*.java tests/*.java
for adapter in microraft kraft; do
    mkdir "tests/$adapter"
    cp -R "$root/adapters/$adapter/src" "$root/adapters/$adapter/reproduce" "tests/$adapter"
done
succeeds env MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" mvn --batch-mode --no-transfer-progress checkstyle:check
finish
