#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - builds the adapter with the release that go.mod pins, another one, or a checkout.
# VERSION is a release from 3.5.0 on, 3.4.3, 3.4.13, or `debian` for Debian's package.
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=sdk/go/select_go.sh
. "$root/sdk/go/select_go.sh"
current=go.etcd.io/raft/v3 debian=/usr/share/gocode tags=''
package=$current debian_library=$debian/src/go.etcd.io/etcd/raft
export GO111MODULE=on GOWORK=off CGO_ENABLED=1
require_full_version
copy_project sdk/go/raftsim

is_recent() { printf '%s\n' "go$needed" "$1" | sort -C -V; }

# has_go FILE - a Go that is recent enough for that go.mod is installed, or can be downloaded. The adapter uses no goroutines, so
# any such Go will do, and the callers report a failure in their own words.
has_go() {
    needed=$(sed -n 's/^go \([0-9]*\.[0-9]*\).*/\1/p' "$1")
    if ! is_recent "$(cd / && go env GOVERSION)" && select_go "$work" "$work/buildnode" 2>"$work/notice"; then cat "$work/notice" >&2; fi
    found=$(cd "$(dirname "$1")" && go env GOVERSION 2>/dev/null) || found=$(cd / && go env GOVERSION)
    is_recent "$found"
}

require_go() {
    has_go "$1" || unsupported "this version of etcd's raft needs Go $needed, but this is $found; install it from https://go.dev/dl/, \
let Go 1.21 or later download it with GOTOOLCHAIN=auto, or build etcd-raft@debian"
}

# use_library PACKAGE DIRECTORY - adapts the imports and the build tags to the library's sources.
use_library() {
    [ -d "$2/tracker" ] || unsupported "$2 is not supported: the adapter needs etcd's raft 3.4 or later"
    package=$1
    sed -i "s,\"$current,\"$package," ./*.go
    grep -qF 'Step(m *pb.Message)' "$2/rawnode.go" || tags=values
    grep -q StepDownOnRemoval "$2/raft.go" || tags=$tags,noasync
}

# use_module MODULE VERSION DIRECTORY - replaces the pinned requirements. Up to 3.4, the library is a package of etcd's module.
use_module() {
    if [ "$1" = go.etcd.io/etcd ]; then use_library "$1/raft" "$3/raft"; else use_library "$1" "$3"; fi
    [ ! -f "$3/go.mod" ] || require_go "$3/go.mod"
    printf 'module adapter\ngo 1.27.0\nrequire %s %s\nrequire raftsim v0.0.0\nreplace raftsim => ../../sdk/go/raftsim\n' "$1" "$2" >go.mod
    require_go go.mod
    [ -z "$tags" ] || rm api_pointers.go
    export GOFLAGS="${GOFLAGS:-$(go env GOFLAGS)} -mod=mod"
}

# downloaded FIELD - prints that field of the answer of `go mod download`.
downloaded() { sed -n "s/^\t\"$1\": \"\(.*\)\",\?\$/\1/p" "$work/answer"; }

use_release() {
    (cd / && go mod download -json "$1") >"$work/answer" 2>"$work/error" || true
    [ -n "$(downloaded Dir)" ] ||
        unsupported "cannot get $1: $(downloaded Error | sed 's/\(\\[nt]\)\+/ /g' | grep . || tail -n 1 "$work/error")"
    use_module "${1%@*}" "$(downloaded Version)" "$(downloaded Dir)"
}

use_checkout() {
    module=$(go_module "$1")
    case $module in
    "$current" | go.etcd.io/etcd/raft/v3) use_module "$module" v3.0.0 "$1" ;;
    go.etcd.io/etcd) use_module "$module" v0.0.0 "$1" ;;
    *) unsupported "$1 is not a checkout of etcd's raft: it has no go.mod of $current or its predecessors" ;;
    esac
    ln -s "$1" library
    echo "replace $module => ./library" >>go.mod
}

use_debian() {
    [ -d $debian_library ] || unsupported "etcd-raft@debian needs $debian_library (Debian: apt install golang-etcd-server-dev)"
    use_library go.etcd.io/etcd/raft $debian_library
    mkdir "$work/src"
    mv "$PWD" "$work/sdk/go/raftsim" "$work/src"
    cd "$work/src/${here##*/}"
    rm go.mod
    export GO111MODULE=off GOPATH="$work:$debian"
}

# The tags of 3.4 are not versions of a Go module, so its releases are named by their commits.
case $version in
'')
    if [ -n "$path" ]; then use_checkout "$path"
    elif ! has_go go.mod && [ -d $debian_library ]; then
        echo "raftsim: $found is too old for the pinned release of etcd's raft; building with Debian's package instead" >&2
        use_debian
    else require_go go.mod
    fi
    ;;
debian) use_debian ;;
3.4.3) use_release go.etcd.io/etcd@v0.0.0-20191023171146-3cf2f69b5738 ;;
3.4.13) use_release go.etcd.io/etcd@v0.5.0-alpha.5.0.20200910180754-dd1b699fc489 ;;
3.5.*) use_release "go.etcd.io/etcd/raft/v3@v$version" ;;
3.[6-9].* | 3.[1-9][0-9].*) use_release "$current@v$version" ;;
*) unsupported "etcd-raft $version is not supported: expected 3.4.3, 3.4.13, a release from 3.5.0 on, or debian" ;;
esac
go_build "$package" "$tags" go build -trimpath -buildmode=c-shared -o "$work/node.so"
mv -f "$work/node.so" "$output" # Go also writes a header for callers in C.
