#!/bin/sh
# build.sh OUTPUT [MODULE@VERSION] - builds the adapter for the version that Debian packages, or for
# another one, which Go downloads: build.sh ./etcd-3.6.so go.etcd.io/raft/v3@v3.6.0
set -eu
output=$(realpath "$1") module=${2:-}
here=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/src/adapter"
cp -R "$here/../../sdk/go/raftsim" "$work/src"
cd "$work/src/adapter"
cp "$here/adapter.go" .
if [ -n "$module" ]; then
    sed -i "s,\"go.etcd.io/etcd/raft,\"${module%@*}," adapter.go
    go mod init adapter
    go mod edit -require raftsim@v0.0.0 -replace raftsim=../raftsim
    go get "$module"
else
    export GO111MODULE=off GOPATH="$work:${GOPATH:+$GOPATH:}/usr/share/gocode"
fi
go build -trimpath -buildmode=c-shared -o "$output" .
rm -f "${output%.so}.h" # Go writes it for callers in C.
