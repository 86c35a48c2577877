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

# A release of staticcheck needs a recent Go, and cannot read the packages of a later one.
case $(go env GOVERSION) in
go1.2[56].*)
    succeeds env GOBIN="$work" go install honnef.co/go/tools/cmd/staticcheck@v0.7.0
    succeeds "$work/staticcheck" -checks all ./... raftsim/...
    for module in example goroutines files streams server; do
        cd "$work/$module" || exit 1
        succeeds go vet ./...
        succeeds "$work/staticcheck" -checks all ./...
    done
    ;;
*) echo "skipped: staticcheck 0.7.0 needs Go 1.25 or 1.26" ;;
esac
finish
