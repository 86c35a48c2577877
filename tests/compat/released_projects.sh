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

# project NAME SDK NODE BUILD - SDK is the directory of the project's copy.
project() {
    node=$3 build=$4
    cd "$work/$release/$1" || exit 1
    builds_and_passes
    if [ "$1" = threads ]; then exits 0 new-node cpp ../new-threads --threads; else exits 0 new-node "$1" "../new-$1"; fi
    rm -r "$2" && cp -R "../new-$1/$2" "$2"
    builds_and_passes
}

for release in f0943179 ab5d47ce dabf38cc; do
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
finish
