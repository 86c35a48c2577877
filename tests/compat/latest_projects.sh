#!/bin/sh
# latest_projects.sh RAFTSIM - the projects that `new-node` of the latest release has created work unchanged, with their own copy of the SDK.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require make python3
tar -xzf "$root/tests/compat/released/97df766b/projects.tar.gz"
export RAFTSIM="$raftsim"

# project NAME NODE BUILD TEST - TEST is the command of the project's README, which runs a larger campaign.
project() {
    cd "$work/$1" || exit 1
    command_exits 0 sh -c "$3"
    exits 0 replay --node "$2" scenarios
    exits 0 run --node "$2" --seeds 1..20 -j 1 --no-shrink
    if is_full; then command_exits 0 sh -c "$4"; fi
}

project c ./libnode.so make 'make test'
project python ./node.py true 'pytest -q'
if [ "$(uname -m)" = x86_64 ]; then
    cd "$work/server" || exit 1
    command_exits 0 ./raftsim-test sample.server --nodes 3 --seeds 1..1 --steps 250
    prints 'held in the decoded messages'
fi
is_full || finish

require c++ go cargo java mvn
unset CARGO_TARGET_DIR
quick_go_builds
project cpp ./libnode.so make 'make test'
project threads ./libnode.so make 'make test'
project go ./libnode.so 'go build -buildmode=c-shared -o libnode.so' 'go test'
project rust target/debug/libnode.so 'cargo build' 'cargo test'
project java ./node.sh 'mvn -q compile' 'mvn -q test'
"$root/sdk/java/threads/java.sh" --jdk >/dev/null 2>&1 || skip "JDK 25 is not installed"
project java-threads ./node.sh 'mvn -q compile' 'mvn -q test'
finish
