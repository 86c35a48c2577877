#!/bin/sh
# lint.sh RAFTSIM - gofmt, go vet and staticcheck accept the lab driver. The wrapper of its tests is no package by itself, and gets
# only gofmt.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require go gofmt
succeeds gofmt -l "$sdk"
is_empty out

succeeds go -C "$sdk" vet ./...
succeeds env GOBIN="$work" go install honnef.co/go/tools/cmd/staticcheck@v0.8.2
succeeds env -C "$sdk" "$work/staticcheck" -checks all ./...
finish
