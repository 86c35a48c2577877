#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the adapter as a shared library.
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=adapters/scripts/cargo_lib.sh
. "$here/../scripts/cargo_lib.sh"
require_full_version
wanted=$(cargo_version raft)
case $wanted in
'' | 0.7.*) cargo_build raft ;;
*) unsupported "the adapter supports raft-rs 0.7, not $wanted" ;;
esac
