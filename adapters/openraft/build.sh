#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the adapter as a shared library.
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=adapters/scripts/cargo_lib.sh
. "$here/../scripts/cargo_lib.sh"
require_full_version
wanted=$(cargo_version openraft)
case $wanted in
'' | 0.9.[1-9][0-9]) ;;
*) unsupported "the adapter supports openraft 0.9.10 and later releases of 0.9, not $wanted" ;;
esac

# Only 0.9.14 never sets `vote_granted`. A checkout between two releases states the version of the earlier one, so its source decides.
set --
if [ "$version" = 0.9.14 ] || { [ -n "$path" ] && grep -qs 'vote_granted: false' "$(crate_directory openraft)/src/raft/message/vote.rs"; }; then
    set -- --features equal-vote-is-granted
fi
cargo_build openraft "$@"
