#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the adapter as a shared library.
# shellcheck source=adapters/build_lib.sh
. "$(dirname "$(realpath "$0")")/../build_lib.sh"
# shellcheck source=adapters/cargo_lib.sh
. "$here/../cargo_lib.sh"
wanted=$(cargo_version openraft)
case $wanted in
'' | 0.9.[1-9][0-9]) cargo_build openraft ;;
*) unsupported "the adapter supports openraft 0.9.10 and later releases of 0.9, not $wanted" ;;
esac
