#!/bin/sh
# docs_libraft.sh RAFTSIM - the commands in the README of the adapter for libraft exit and print as shown.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

[ -f /usr/include/raft.h ] || skip "libraft-dev is not installed"
"$root/adapters/libraft/build.sh" ./libraft.so
[ $? -ne 3 ] || skip "the installed version of libraft is not supported"

check_pages "$root/adapters/libraft/README.md"
finish
