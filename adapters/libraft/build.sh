#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the adapter for the installed libraft, which must be 0.15, or for a checkout
# of that version in which `make` has run.
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
needed="the adapter needs libraft 0.15 (Debian 12)"
case $version in '' | 0.15 | 0.15.0) ;; *) unsupported "libraft $version is not supported: $needed" ;; esac
set --
library=-lraft
# A process loads only one libraft.so, so a checkout is linked statically for `run --base`. Its libraft.a is not position-independent,
# but the objects of its shared library are. From an archive, the linker takes none of those that need libuv.
if [ -n "$path" ]; then
    objects=src/.libs/libraft_la library=$work/libraft.a
    [ -e "$path/$objects-raft.o" ] || unsupported "$path is not a built checkout of libraft: it lacks $objects-raft.o; run make there"
    ar rcs "$library" "$path/$objects"-*.o
    set -- "-I$path/include"
fi

# The adapter reads `struct raft_log`. Version 0.17 made it private, and is also the first whose header states its version.
found=$(echo 'RAFT_VERSION_MAJOR.RAFT_VERSION_MINOR.RAFT_VERSION_RELEASE' | cc -E -P "$@" -include raft.h - | tail -n 1 | tr -d ' ')
case $found in [0-9]*) unsupported "libraft $found is not supported: $needed" ;; esac

cc -O2 -g -Wall -Wextra -shared -fPIC -fvisibility=hidden "-I$root/include" "$@" "$here"/*.c -o "$output" "$library" -Wl,--exclude-libs,ALL
