#!/bin/sh
# lint.sh RAFTSIM - gofmt, go vet and staticcheck accept the lab driver. The wrapper of its tests is no package by itself, and gets
# only gofmt.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require go gofmt
succeeds gofmt -l "$sdk"
is_empty out
case $(go env GOVERSION) in
go1.2[56].*) ;;
*) echo "skipped: staticcheck 0.7.0 needs Go 1.25 or 1.26" && finish ;;
esac

succeeds go -C "$sdk" vet ./...
succeeds env GOBIN="$work" go install honnef.co/go/tools/cmd/staticcheck@v0.7.0
succeeds env -C "$sdk" "$work/staticcheck" -checks all ./...
finish
