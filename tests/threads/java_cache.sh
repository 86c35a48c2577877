#!/bin/sh
# java_cache.sh RAFTSIM - java.sh refuses untested JDKs, and its cache survives concurrent starts, a kill and a failed build. The JDK is
# a stand-in, whose patcher notes each call and then obeys the file `behaviour`.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require flock setsid
mkdir -p jdk/bin sdk
cp -R "$root/sdk/java/src" "$root/sdk/java/threads" sdk
cat >jdk/bin/javac <<'END'
#!/bin/sh
while [ "$1" != -d ]; do shift; done
mkdir -p "$2"
END
cat >jdk/bin/java <<END
#!/bin/sh
case \$* in *JdkPatcher*) echo >>"$work/builds" && . "$work/behaviour" ;; *) echo "\$*" ;; esac
END
chmod +x jdk/bin/*
export RAFTSIM_JDK="$work/jdk" XDG_CACHE_HOME="$work/a cache"
java=sdk/threads/java.sh
entries() { find "$XDG_CACHE_HOME/raftsim/java-threads" -mindepth 1 -maxdepth 1 -type d | wc -l; }

command_exits 2 $java --prepare
prints 'is no JDK'
for version in 17.0.9 24.0.2 26 250 25-ea; do
    echo "JAVA_VERSION=\"$version\"" >jdk/release
    command_exits 2 $java -cp . Main
    prints 'tested only with JDK 25' "is JDK $version"
done
echo 'JAVA_VERSION="25.0.1"' >jdk/release
command_exits 2 $java Main -cp .
prints 'must be -cp CLASS_PATH MAIN_CLASS'

echo 'echo No space left on device; exit 1' >behaviour
command_exits 2 $java --prepare
prints 'No space left on device' 'cannot build the runtime'
equal "$(entries)" 0 "the entries after a failed build"

echo 'kill -9 0' >behaviour
setsid --wait $java --prepare 2>/dev/null && fail "a killed build succeeds"

echo 'sleep 0.3' >behaviour
: >builds
for start in 1 2 3; do $java -Dfirst '-Dsecond=a b' -cp 'some path' Main >"start-$start" & done
wait
for start in 1 2 3; do matches "start-$start" ' -Dfirst -Dsecond=a b .* some path Main$'; done
equal "$(wc -l <builds) $(entries)" '1 1' "the builds and entries after concurrent starts"

: >behaviour
echo 'JAVA_VERSION="25.0.2"' >jdk/release
command_exits 0 $java --prepare
echo >>sdk/threads/base/jdk/internal/raftsim/Task.java
command_exits 0 $java --prepare
equal "$(entries)" 3 "the entries for another JDK and another runtime"
finish
