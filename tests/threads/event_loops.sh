#!/bin/sh
# event_loops.sh RAFTSIM [SEEDS] - a Raft on tokio's default runtime, and programs on the system's asio and libuv, run unchanged in a
# node with threads. Each passes and repeats its runs, and the Raft fails without its sync.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
seeds=${2:-4}
require c++ cargo flock
for header in asio/version.hpp uv.h; do
    echo "#include <$header>" | ${CC:-cc} -E - >/dev/null 2>&1 || skip "$header is not installed"
done

exercised libuv.so "${CC:-cc}" -O1 "$nodes/libuv_exercise.c" -luv
exercised asio.so c++ -std=c++23 -g0 "$nodes/asio_exercise.cpp"
for node in libuv asio; do
    passes_deterministically ./$node.so "$seeds"
    has_same_digest ./$node.so "$seeds"
done

# The adapters share this directory and its lock. Cargo may mistake another checkout's build of the node for this one's.
export CARGO_TARGET_DIR="${XDG_CACHE_HOME:-${HOME:-}/.cache}/raftsim/cargo"
mkdir -p "$CARGO_TARGET_DIR"
[ "$seeds" -gt 10 ] || export CARGO_PROFILE_DEV_OPT_LEVEL=0 # Optimising takes longer than a few seeds.
(
    flock 9
    cd "$root/tests/threads/tokio" && cargo clean --quiet --locked --package tokio-node &&
        cargo build --quiet --locked --message-format=json-render-diagnostics |
        jq -r 'select(.target.kind == ["cdylib"]) | .filenames[0]' | { read -r built && cp "$built" "$work/tokio.so"; }
) 9>"$CARGO_TARGET_DIR/raftsim.lock" || { fail "tokio.so does not build"; exit 1; }

expect_json 0 "summary.runs == $seeds" run --node ./tokio.so --seeds "1..$seeds" --steps 500 --check-determinism --no-shrink -j 2
digest=$(query summary.digest)
has_same_digest ./tokio.so "$seeds"
export BUG=sync
expect 1 "suspect promise-durable" run --check all,promise-durable --node ./tokio.so --seeds 1..200 --steps 500 --no-shrink -j 1
finish
