#!/bin/sh
# function_names.sh RAFTSIM - a signature names the failing function of C++ and Rust, and a known finding with its former name matches.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require c++ rustc

# is_named NODE NAME FORMER OTHER - the crash of the node has this name, and is accepted under the former name but not under the other.
is_named() {
    crash=panic/panicked/SIGSEGV-in-
    expect_json 1 "finding.signature == \"$crash$2\"" run --node "./$1" --seed 1 --nodes 1 --profile calm --no-shrink
    echo "$crash$3 | former" >known.txt
    exits 0 run --node "./$1" --seed 1 --nodes 1 --profile calm --no-shrink --known known.txt
    echo "$crash$4 | other" >known.txt
    exits 1 run --node "./$1" --seed 1 --nodes 1 --profile calm --no-shrink --known known.txt
}

# The class of the case `long` has so long an argument that a crash's record would cut its symbol.
cat >replica.cpp <<END
#include <cstring>
namespace raft {
enum class Role { follower, leader = 12 };
struct $(printf 'L%0300d' 0) {};
template <Role> struct Replica {
    static void truncate_log(int *volatile at) { *at = 1; }
};
template <class> struct Log {
    static void append(int *volatile at) { *at = 1; }
};
}
extern "C" void exercise(const char *name) {
    if (strcmp(name, "long") == 0) raft::Log<raft::$(printf 'L%0300d' 0)>::append(nullptr);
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

cat >node.rs <<'END'
struct Log;
impl Drop for Log {
    fn drop(&mut self) {
        unsafe { *(8 as *mut u64) = 1 }
    }
}
#[no_mangle]
pub extern "C" fn exercise(_: *const u8) {
    let _log = Log;
}
END
rustc --edition 2021 --crate-type staticlib -C symbol-mangling-version=v0 node.rs || exit 1
exercised node.so "${CC:-cc}" libnode.a -Wl,--gc-sections -Wl,--strip-debug
is_named node.so node::Log::core::ops::drop::Drop::drop node::Log::core::ops::drop::Drop node::Log::flush
finish
