#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the driver with the release of etcd that go.mod pins, with another one from
# 3.5.0 on, or with a checkout.
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=sdk/go/select_go.sh
. "$root/sdk/go/select_go.sh"
server=go.etcd.io/etcd/server/v3
export GOWORK=off
require_full_version
case $version in [0-2].* | 3.[0-4].*) unsupported "etcd-server supports releases from 3.5.0 on, not $version" ;; esac
[ -z "$path" ] || [ "$(go_module "$path/server")" = $server ] || unsupported "$path is not a checkout of etcd 3.5 or later"
copy_project sdk/go/raftsim
select_go "$work" "$work/buildnode"

# Another etcd needs its own versions of gRPC and of all other modules, so none of the pinned ones may stay.
if [ -n "$version$path" ]; then
    printf 'module etcd-server\ngo 1.27.0\nrequire raftsim v0.0.0\nreplace raftsim => ../../sdk/go/raftsim\n' >go.mod
    export GOFLAGS="${GOFLAGS:-} -mod=mod"
fi
if [ -n "$version" ]; then
    go mod download "$server@v$version" 2>"$work/error" || unsupported "cannot download etcd $version: $(tail -n 1 "$work/error")"
    go mod edit -require "$server@v$version"
elif [ -n "$path" ]; then
    ln -s "$path" checkout # `go mod edit` would read an @ in the path as a version.
    for directory in api client/pkg client/v2 client/v3 pkg raft server; do
        module=$(go_module "checkout/$directory")
        [ -z "$module" ] || go mod edit -replace "$module=./checkout/$directory"
    done
    go mod edit -require "$server@v3.0.0"
fi
[ -d "$(go list -f '{{.Dir}}' $server/embed)/../storage/wal" ] || sed -i 's|/storage/wal"|/wal"|' driver.go # Before 3.6.
go_build go.etcd.io '' "$work/buildnode" -o "$output" . --
