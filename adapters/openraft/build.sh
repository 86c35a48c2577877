#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the adapter as a shared library.
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=adapters/scripts/cargo_lib.sh
. "$here/../scripts/cargo_lib.sh"
require_full_version
wanted=$(cargo_version openraft)
case $wanted in
'' | 0.10.[2-9] | 0.10.[1-9][0-9]) features=v0-10 ;;
0.9.[1-9][0-9]) features=v0-9 dependency=openraft_0_9 ;;
*) unsupported "the adapter supports openraft 0.9 from 0.9.10 on and 0.10 from 0.10.2 on, not $wanted" ;;
esac

# Only 0.9.14 never sets `vote_granted`. A checkout between two releases states the version of the earlier one, so its source decides.
if [ "$version" = 0.9.14 ] || { [ -n "$path" ] && grep -qs 'vote_granted: false' "$(crate_directory openraft)/src/raft/message/vote.rs"; }; then
    features=$features,equal-vote-is-granted
fi
cargo_build openraft --no-default-features --features $features
