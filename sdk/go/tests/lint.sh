#!/bin/sh
# lint.sh RAFTSIM - gofmt, go vet and staticcheck accept the Go SDK, its template and its tests.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require go gofmt
succeeds gofmt -l "$sdk"
is_empty out

generate
cp -R "$sdk/tests/probe" .
cp -R "$sdk/example" "$sdk/tests/goroutines" "$sdk/tests/files" "$sdk/tests/streams" "$sdk/tests/server" "$work"
cp "$sdk/example/raft.go" "$work/server"
cp -R raftsim "$work"
succeeds go vet ./... raftsim/...

succeeds env GOBIN="$work" go install honnef.co/go/tools/cmd/staticcheck@v0.8.2
succeeds "$work/staticcheck" -checks all ./... raftsim/...
for module in example goroutines files streams server; do
    cd "$work/$module" || exit 1
    succeeds go vet ./...
    succeeds "$work/staticcheck" -checks all ./...
done
finish
