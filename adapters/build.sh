#!/bin/sh
# build.sh NAME - builds an adapter as build/adapters/NAME.so below the current directory, where `raftsim adapters` and the
# scenarios of its findings look for it. An adapter in Python is a program, build/adapters/NAME. It prints that path.
set -eu
script=$(dirname "$(realpath "$0")")/${1:-}/build.sh
if [ $# -ne 1 ] || [ ! -f "${script%build.sh}needs" ]; then
    echo "usage: $0 NAME, where NAME is listed by 'raftsim adapters'" >&2
    exit 2
fi
mkdir -p build/adapters
node=build/adapters/$1
[ -f "${script%build.sh}adapter.py" ] || node=$node.so
"$script" "$node" >&2
echo "$node"
