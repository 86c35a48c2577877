#!/bin/sh
# function_names.sh RAFTSIM - a signature names the failing function of C++ and Rust, and a known finding with its former name matches.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require c++ rustc

crash=panic/panicked/SIGSEGV-in-

# with_entry STATUS NODE PATTERN - a run with this known finding has that exit status.
with_entry() {
    echo "$3 | a bug" >known.txt
    exits "$1" run --node "./$2" --seed 1 --nodes 1 --profile calm --no-shrink --known known.txt
}

# is_named NODE NAME FORMER OTHER - the crash of the node has this name, and is accepted under the former name but not under the other.
is_named() {
    expect_json 1 "finding.signature == \"$crash$2\"" run --node "./$1" --seed 1 --nodes 1 --profile calm --no-shrink
    "$raftsim" run --node "./$1" --seed 1 --nodes 1 --profile calm --no-shrink --keep-going --format json >shard.json
    with_entry 0 "$1" "$crash$3"
    exits 0 merge shard.json --known known.txt
    with_entry 1 "$1" "$crash$4"
    exits 1 merge shard.json --known known.txt
}

# Symbols were cut at 199 bytes: that of the case `long` before the function's name, and that of `word` within it.
long=$(printf 'L%0300d' 0) word=$(printf 'W%0173d' 0) wide=$(printf 'wide_%080d' 0)
cat >replica.cpp <<END
#include <cstring>
namespace raft {
enum class Role { follower, leader = 12 };
struct $long {};
struct $word {};
template <Role> struct Replica {
    static void truncate_log(int *volatile at) { *at = 1; }
};
template <class> struct Log {
    static void append(int *volatile at) { *at = 1; }
    static void apply(int *volatile at) { *at = 1; }
    static void $wide(int *volatile at) { *at = 1; }
};
}
extern "C" void exercise(const char *name) {
    if (strcmp(name, "long") == 0) raft::Log<raft::$long>::append(nullptr);
    if (strcmp(name, "word") == 0) raft::Log<raft::$word>::append(nullptr);
    if (strcmp(name, "wide") == 0) raft::Log<raft::$long>::$wide(nullptr);
    if (strcmp(name, "short") == 0) raft::Log<int>::apply(nullptr);
    if (strcmp(name, "leader") == 0) raft::Replica<raft::Role::leader>::truncate_log(nullptr);
    raft::Replica<raft::Role::follower>::truncate_log(nullptr);
}
END
exercised replica.so c++ -O0 replica.cpp
export CASE=follower
is_named replica.so raft::Replica::truncate_log raft::Replica raft::Replica::truncate
export CASE=leader
is_named replica.so raft::Replica::truncate_log raft::Replica::operator raft::Replica::operator--
export CASE=long
is_named replica.so raft::Log::append raft::Log raft::Replica::operator
with_entry 0 replica.so 'panic/panicked/*::Log'
export CASE=word
is_named replica.so raft::Log::append raft::Log::app raft::Log::appe
export CASE=wide
is_named replica.so "$(printf %.69s "raft::Log::$wide")" raft::Log raft::Log::app
# This function has always had its name, so the former names of others do not accept it.
export CASE=short
is_named replica.so raft::Log::apply raft::Log::apply raft::Log
with_entry 1 replica.so "${crash}raft::Log::app"

cat >node.rs <<'END'
struct Log;
impl Drop for Log {
    fn drop(&mut self) {
        unsafe { *(8 as *mut u64) = 1 }
    }
}
#[unsafe(no_mangle)]
pub extern "C" fn exercise(_: *const u8) {
    let _log = Log;
}
END
rustc --edition 2024 --crate-type staticlib -C symbol-mangling-version=v0 node.rs || exit 1
exercised node.so "${CC:-cc}" libnode.a -Wl,--gc-sections -Wl,--strip-debug
is_named node.so node::Log::drop node::Log::core::ops::drop::Drop node::Log

# A signature spells each byte beyond ASCII as a hyphen, and a finding shows the name itself.
sed -i 's/let _log = Log;/größe();/; $a fn größe() { unsafe { *(8 as *mut u64) = 1 } }' node.rs
rustc --edition 2024 --crate-type staticlib -A dead_code -C symbol-mangling-version=v0 node.rs || exit 1
exercised node.so "${CC:-cc}" libnode.a -Wl,--gc-sections -Wl,--strip-debug
is_named node.so node::gr----e node::gre_6ka8i node::gr
expect 1 'node::größe' run --node ./node.so --seed 1 --nodes 1 --profile calm --no-shrink
finish
