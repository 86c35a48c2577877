#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the adapter for the commit that go.mod pins, for another version of the
# module v4, or for a checkout.
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=sdk/go/select_go.sh
. "$root/sdk/go/select_go.sh"
library=github.com/lni/dragonboat/v4
export GOWORK=off
case $version in '' | 4.*) ;; *) unsupported "dragonboat supports versions of 4, which has the log store Tan, not $version" ;; esac
copy_project sdk/go/raftsim
select_go "$work" "$work/buildnode"

if [ -n "$version" ]; then
    go mod download "$library@v$version" 2>"$work/error" || unsupported "cannot download dragonboat $version: $(tail -n 1 "$work/error")"
    go mod edit -replace "$library=$library@v$version"
elif [ -n "$path" ]; then
    [ "$(go_module "$path")" = $library ] || unsupported "$path is not a checkout of $library"
    ln -s "$path" checkout # `go mod edit` would read an @ in the path as a version.
    go mod edit -replace "$library=./checkout"
fi
[ -z "$version$path" ] || export GOFLAGS="${GOFLAGS:-} -mod=mod"

go_build $library '' "$work/buildnode" -o "$output" . --
