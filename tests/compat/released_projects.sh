#!/bin/sh
# released_projects.sh RAFTSIM - the projects that `new-node` of each release has created still pass, with their own SDK and with the
# current one.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require make c++ go cargo python3 javac java
unset CARGO_TARGET_DIR
export GOFLAGS="${GOFLAGS:-} -trimpath" # Without it, Go's build cache misses in each new directory.

builds_and_passes() {
    command_exits 0 sh -c "$build"
    exits 0 replay --node "$node" scenarios
    exits 0 run --node "$node" --seeds 1..20 -j 1 --no-shrink
}

# project NAME SDK NODE BUILD - SDK lists the directories of the project's copy.
project() {
    node=$3 build=$4
    cd "$work/$release/$1" || exit 1
    builds_and_passes
    case $1 in
    threads) exits 0 new-node cpp "../new-$1" --threads ;;
    java-threads) exits 0 new-node java "../new-$1" --threads ;;
    *) exits 0 new-node "$1" "../new-$1" ;;
    esac
    for directory in $2; do rm -r "$directory" && cp -R "../new-$1/$directory" "$directory"; done
    builds_and_passes
}

for release in f0943179 ab5d47ce dabf38cc 2429cd91 5884eeef e3e6a047 b1f9f759 3ba52132; do
    mkdir "$work/$release"
    tar -xzf "$root/tests/compat/released/$release/projects.tar.gz" -C "$work/$release"
    project c include ./libnode.so 'make -B'
    project cpp include ./libnode.so 'make -B'
    project go raftsim ./libnode.so 'go build -buildmode=c-shared -o libnode.so'
    project rust raftsim target/debug/libnode.so 'cargo build'
    project python raftsim ./node.py true
    project java src/main/java/raftsim ./node.sh 'rm -rf target && javac -d target/classes src/main/java/*/*.java'
    [ "$release" = f0943179 ] || project threads include ./libnode.so 'make -B'
done

# The driver of 0.7.0 also works with the SDK of that release. go_server.sh tests it with the current one.
mkdir "$work/driver" && cd "$work/driver" || exit 1
tar -xzf "$root/tests/compat/released/5884eeef/projects.tar.gz" go && cd go || exit 1
tar -xzf "$root/tests/compat/released/5884eeef/server.tar.gz" && cd server || exit 1
command_exits 0 go run raftsim/cmd/buildnode
exits 0 run --node ./libnode.so --seeds 1..20

jdk=$("$root/sdk/java/threads/java.sh" --jdk 2>/dev/null) || skip "JDK 25 is not installed"
for release in 2429cd91 5884eeef e3e6a047 b1f9f759 3ba52132; do
    project java-threads 'src/main/java/raftsim threads' ./node.sh \
        "rm -rf target && threads/java.sh --prepare && '$jdk/bin/javac' -d target/classes src/main/java/*/*.java"
done

# This node of 0.6.0 uses Host.Listen and Host.Dial. It finds the current SDK beside it.
release=2429cd91
cd "$work/$release/go" && tar -xzf "$root/tests/compat/released/$release/streams.tar.gz" && cd streams || exit 1
command_exits 0 go run raftsim/cmd/buildnode -o node.so
printf 'cluster 2\nrun 5s\n' >echo.scn
expect 0 'echo of 12000 bytes' replay echo.scn --node ./node.so
finish
