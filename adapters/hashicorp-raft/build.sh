#!/bin/sh
# build.sh OUTPUT [--version VERSION] [--path DIR] - builds the adapter for the release that go.mod pins, for another one from 1.1 on,
# or for a checkout. The version "production" is the pinned release, or the checkout, with the library's own transport and stores.
# variant: production
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=sdk/go/select_go.sh
. "$root/sdk/go/select_go.sh"
library=github.com/hashicorp/raft
export GOWORK=off
copy_project sdk/go/raftsim
select_go "$work" "$work/buildnode"

tags=''
[ "$version" != production ] || version='' tags=production
if [ -n "$version" ]; then
    case $version in 0.* | 1.0.*) unsupported "hashicorp-raft supports releases from 1.1.0 on, not $version" ;; esac
    go mod download "$library@v$version" 2>"$work/error" || unsupported "cannot download hashicorp/raft $version: $(tail -n 1 "$work/error")"
    go mod edit -replace "$library=$library@v$version"
elif [ -n "$path" ]; then
    [ "$(go_module "$path")" = $library ] || unsupported "$path is not a checkout of $library"
    ln -s "$path" checkout # `go mod edit` would read an @ in the path as a version.
    go mod edit -replace "$library=./checkout"
fi
[ -z "$version$path" ] || export GOFLAGS="${GOFLAGS:-} -mod=mod"

directory=$(go list -f '{{.Dir}}' "$library") || true
grep -qs RequestPreVoteRequest "$directory/commands.go" || tags=$tags,noprevote
grep -qs 'rc\.HeartbeatTimeout' "$directory/config.go" || tags=$tags,noreload
go_build $library "$tags" "$work/buildnode" -o "$output" . --
