#!/bin/sh
# build.sh OUTPUT - builds the adapter for libraft 0.15, which Debian 12 packages. Exit 3: the installed version is not supported.
set -eu
here=$(dirname "$(realpath "$0")")

# The adapter reads `struct raft_log`. Version 0.17 made it private, and is also the first whose header states its version.
version=$(echo 'RAFT_VERSION_MAJOR.RAFT_VERSION_MINOR.RAFT_VERSION_RELEASE' | cc -E -P -include raft.h - | tail -n 1 | tr -d ' ')
case $version in
[0-9]*)
    echo "libraft $version is not supported: the adapter needs libraft 0.15 (Debian 12)" >&2
    exit 3
    ;;
esac

[ ! -d "$here/../../include" ] || set -- "$1" "-I$(realpath "$here/../../include")" # In a checkout.
cc -O2 -g -Wall -Wextra -shared -fPIC -fvisibility=hidden "$here"/*.c -o "$@" -lraft
