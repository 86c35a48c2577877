#!/bin/sh
# java.sh [JVM_OPTION...] -cp CLASS_PATH MAIN_CLASS - runs a node in the threaded mode, in place of the command java.
# java.sh --prepare - only fills the cache.
# java.sh --jdk - prints the directory of the JDK that it would use.
#
# The first run compiles the SDK and the runtime, and patches the JDK's classes, into a cache. RAFTSIM_JDK selects the JDK.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
sdk=$here/../src/main/java/raftsim

# The runtime depends on the JDK's internals. With another release it can report false failures without any other sign.
tested=25

# These modules are patched besides java.base.
modules=java.logging,java.prefs,jdk.jfr,jdk.management,jdk.unsupported,jdk.zipfs

fail() {
    echo "java.sh: $*" >&2
    exit 2
}

# version_of JDK - prints its version, or nothing if it is no JDK.
version_of() { [ ! -x "$1/bin/javac" ] || sed -n 's/^JAVA_VERSION="\(.*\)"$/\1/p' "$1/release" 2>/dev/null || true; }
is_tested() { case $(version_of "$1") in "$tested" | "$tested".*) ;; *) return 1 ;; esac }

find_jdk() {
    advice="Install openjdk-$tested-jdk-headless (Debian 13) or openjdk=$tested (conda-forge), or set RAFTSIM_JDK to the directory of one."
    if [ -n "${RAFTSIM_JDK:-}" ]; then
        jdk=$RAFTSIM_JDK
        is_tested "$jdk" && return
        found=$(version_of "$jdk")
        fail "the threaded mode is tested only with JDK $tested, but RAFTSIM_JDK=$jdk is ${found:+JDK }${found:-no JDK}. $advice"
    fi
    on_path=$(readlink -f "$(command -v javac)" 2>/dev/null) || true
    for jdk in "${JAVA_HOME:-}" "${on_path%/bin/javac}" /usr/lib/jvm/*; do
        is_tested "$jdk" && return
    done
    found=$(version_of "${on_path%/bin/javac}")
    fail "the threaded mode is tested only with JDK $tested, which was not found${found:+; the PATH has JDK $found}. $advice"
}

# build DIRECTORY - compiles the hooks into java.base/ and the launcher into classes/, and adds the patched classes of each module.
build() {
    quick='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData'
    # shellcheck disable=SC2046,SC2086 # The lists are split into words.
    "$jdk/bin/javac" $(printf -- '-J%s ' $quick) -encoding UTF-8 -XDstringConcat=inline --patch-module "java.base=$here/base" -d "$1/java.base" \
        "$here"/base/*/*/*.java "$here"/base/*/*/*/*.java &&
        "$jdk/bin/javac" $(printf -- '-J%s ' $quick) -encoding UTF-8 -XDstringConcat=inline -XDignore.symbol.file -nowarn \
            --patch-module "java.base=$1/java.base" --add-exports java.base/jdk.internal.raftsim=ALL-UNNAMED \
            --add-exports java.base/jdk.internal.vm=ALL-UNNAMED -d "$1/classes" "$sdk"/*.java "$here"/launcher/raftsim/*.java &&
        cp -R "$here/launcher/loggers" "$1/classes/raftsim-loggers" &&
        "$jdk/bin/java" $quick -cp "$1/classes" raftsim.JdkPatcher "$1" java.base,$modules
}

# An entry of the cache appears by a rename, and so is complete or absent. The lock makes concurrent starts wait for one build, and
# the kernel releases it if that is killed.
fill_cache() {
    mkdir -p "${cache%/*}" || fail "cannot create the cache; set XDG_CACHE_HOME to a writable directory"
    (
        flock 9
        [ ! -d "$cache" ] || exit 0
        rm -rf "$cache.partial"
        if ! output=$(build "$cache.partial" 2>&1) || ! sync -f "$cache.partial" || ! mv -T "$cache.partial" "$cache"; then
            rm -rf "$cache.partial"
            printf '%s\n' "$output" | tail -n 20 >&2
            exit 1
        fi
    ) 9>"$cache.lock" || fail "cannot build the runtime for $jdk in $cache"
}

find_jdk
[ "$*" != --jdk ] || exec echo "$jdk"
key=$(cat "$jdk/release" "$0" "$sdk"/*.java "$here"/launcher/*/* "$here"/base/*/*/*.java "$here"/base/*/*/*/*.java |
    sha256sum | cut -c 1-16)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/raftsim/java-threads/$key
case $cache in /*) ;; *) cache=$PWD/$cache ;; esac
if [ "$*" = --prepare ]; then
    [ -d "$cache" ] || fill_cache
    exit
fi

# This loop moves the JVM's options behind the last three arguments.
[ $# -ge 3 ] || fail "usage: java.sh [JVM_OPTION...] -cp CLASS_PATH MAIN_CLASS"
options=$(($# - 3))
while [ $options -gt 0 ]; do
    set -- "$@" "$1"
    shift
    options=$((options - 1))
done
case $1 in -cp | -classpath | --class-path) ;; *) fail "the last arguments must be -cp CLASS_PATH MAIN_CLASS" ;; esac
class_path=$2 main=$3
shift 3
[ -d "$cache" ] || fill_cache
for module in java.base $(echo $modules | tr , ' '); do set -- "$@" --patch-module "$module=$cache/$module"; done

# The first options are defaults. One compiler and one collector thread suit a process that runs beside other workers. The later
# ones keep the machine, the collector and addresses from affecting a run, and keep the stack trace of a frequent exception.
exec "$jdk/bin/java" -ea -Xmx1g -Xmn64m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData \
    -XX:ActiveProcessorCount=2 -Duser.timezone=UTC -Duser.language=en -Duser.country=US -Duser.name=raftsim -Duser.home=/ "$@" \
    --add-exports java.base/jdk.internal.raftsim=ALL-UNNAMED,$modules \
    --add-exports java.base/jdk.internal.vm=ALL-UNNAMED --finalization=disabled --sun-misc-unsafe-memory-access=allow \
    -XX:+UnlockExperimentalVMOptions -XX:hashCode=2 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-CheckIntrinsics \
    -XX:-OmitStackTraceInFastThrow -XX:MaxDirectMemorySize=1024g -Xshare:off --enable-native-access=ALL-UNNAMED -Duser.dir=/ \
    -cp "$cache/classes" raftsim.ThreadedMain "$PWD" "$class_path" "$main"
