#!/bin/sh
# goroutines_full.sh RAFTSIM - goroutines.sh passes with the oldest supported Go, from conda-forge, which also gives the same runs as the
# installed one. That toolchain lies in the module cache, as one does that go has downloaded.
# suite: full
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require go cc micromamba
export GOFLAGS="${GOFLAGS:-} -trimpath"
GOCACHE=$(go env GOCACHE)
export GOCACHE XDG_CACHE_HOME="$work/cache"

# digest - builds the example, and prints the digest of a campaign.
digest() {
    (cd "$root/sdk/go/example" && go run raftsim/cmd/buildnode -o "$work/example.so") || fail "cannot build the example"
    exits 0 run --node ./example.so --seeds 1..200 --format json
    query summary.digest
}
expected=$(digest)

micromamba create --quiet --yes --prefix "$work/env" --override-channels --channel conda-forge go-nocgo=1.25 || exit 1
export PATH="$work/env/go/bin:$PATH" GOMODCACHE="$work/env" GOTOOLCHAIN=local CGO_ENABLED=1 CC=cc
unset GOROOT
case $(go env GOVERSION) in go1.25*) ;; *) fail "the Go of conda-forge is not in use" ;; esac
"$root/tests/hosted/goroutines.sh" "$raftsim" || fail "goroutines.sh fails with Go 1.25"
equal "$(digest)" "$expected" "the digest with Go 1.25"
finish
