#!/bin/sh
# node_library_rust.sh RAFTSIM - a node in Rust that forwards to the naive node gives its digests.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq rustc

library "$root/sim/node/catalog/node_naive.c" naive.o -c
command_exits 0 rustc -C link-arg=naive.o "$data/forward.rs" -o rust.so
behaves_like_naive ./rust.so 100
finish
