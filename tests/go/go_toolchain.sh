#!/bin/sh
# go_toolchain.sh RAFTSIM - with a Go that it does not support, buildnode selects another or says what to do, and so do `raftsim lab`
# and `raftsim adapters build`. A stand-in for go reports the versions; go_1_24.sh uses a real one.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc
go -C "$root/sdk/go/raftsim" build -trimpath -buildvcs=false -o "$work/buildnode" ./cmd/buildnode || exit 1
REAL_ROOT=$(go env GOROOT) REAL_VERSION=$(go env GOVERSION) GOCACHE=$(go env GOCACHE)
export REAL_ROOT REAL_VERSION GOCACHE WORK="$work" XDG_CACHE_HOME="$work/cache"

# The stand-in has the version $INSTALLED. Whichever toolchain it is asked to download gets the version and the sources of the real Go.
mkdir -p installed/bin installed/src/runtime downloaded/bin
ln -s "$REAL_ROOT/src" downloaded
printf '#!/bin/sh\necho "the downloaded go runs $*"\n' >downloaded/bin/go
cat >installed/bin/go <<'END'
#!/bin/sh
version=$INSTALLED place=installed
case $GOTOOLCHAIN in go1.27.*) version=$REAL_VERSION place=downloaded ;; esac
[ $place = installed ] || [ -z "${OFFLINE:-}" ] || { echo "go: download $GOTOOLCHAIN: no network" >&2 && exit 1; }
case $1,$2 in
env,-json) printf '{"GOVERSION": "%s", "GOROOT": "%s", "GOTOOLCHAIN": "%s", "GOMOD": "%s"}\n' "$version" "$WORK/$place" "$GOTOOLCHAIN" "$PWD/go.mod" ;;
env,GOVERSION) echo "$version" ;;
*)
    echo "$GOTOOLCHAIN $1" >>"$WORK/commands"
    GOTOOLCHAIN=local exec "$REAL_ROOT/bin/go" "$@"
    ;;
esac
END
chmod +x installed/bin/go downloaded/bin/go
export PATH="$work/installed/bin:$PATH" GOTOOLCHAIN=auto INSTALLED

# ---- the selection ----

# selects INSTALLED TOOLCHAIN REASON
selects() {
    INSTALLED=$1
    command_exits 0 ./buildnode
    equal "$(wc -l <err)" 1 "the lines of the notice"
    prints "using $2, because " "$3" "the downloaded go runs build -buildmode=c-shared"
    command_exits 0 ./buildnode -toolchain
    equal "$(cat out)" "$2+auto" "the toolchain for $1"
}
selects go1.21.0 go1.27.5 'go1.21.0 is not the supported release, Go 1.27'
selects 'go1.24.4 X:nocoverageredesign' go1.27.5 'go1.24.4 X:nocoverageredesign is not the supported'
selects go1.28rc1 go1.27.5 'go1.28rc1 is not the supported'
(GOTOOLCHAIN=go1.28.0+auto && selects go1.28.0 go1.27.5 'go1.28.0 is not the supported')
printf 'package runtime\n' >installed/src/runtime/runtime2.go
selects go1.27.98 go1.27.5 'runtime2.go: the anchor "type g struct" occurs 0 times, not once'
printf '\ntype g struct {\n}\n\ntype g struct {\n}\n' >installed/src/runtime/runtime2.go
selects go1.27.99 go1.27.5 'runtime2.go: the anchor "type g struct" occurs 2 times, not once'

# A supported Go is used without a word, and keeps its setting.
for setting in local auto; do
    command_exits 0 env PATH="$REAL_ROOT/bin" GOTOOLCHAIN=$setting ./buildnode -toolchain
    equal "$(cat out err)" $setting "the output for a supported Go"
done

# ---- refusals ----

# refuses INSTALLED SETTING TEXT...
refuses() {
    command_exits 3 env INSTALLED="$1" GOTOOLCHAIN="$2" ./buildnode
    is_empty out
    shift 2
    prints "$@"
}
for setting in local path go1.28.0; do
    refuses go1.28.0 $setting "GOTOOLCHAIN=$setting forbids a download" 'export GOTOOLCHAIN=auto' 'https://go.dev/dl/go1.27.5.'
done
(export OFFLINE=1 && refuses go1.24.4 auto 'no network' 'cannot download go1.27.5; try again with access to the Go module proxy, or unpack')
printf 'module example\n\ngo 1.28.0\n' >go.mod
refuses go1.28.0 auto "$work/go.mod requires Go 1.28; lower that with: go mod edit -go=1.27.0"
printf 'module example\n\ngo 1.27.0\n\ntoolchain go1.28.0\n' >go.mod
selects go1.28.0 go1.27.5 'go1.28.0 is not the supported'
rm go.mod

# ---- the commands of raftsim ----

INSTALLED=go1.24.4
# continues CODE ARGUMENT... - the command selects a toolchain for its later go commands, and then fails for another reason.
continues() {
    exits "$@"
    prints "using go1.27.5, because go1.24.4"
    matches commands '^go1.27.5\+auto '
    rm commands
}
continues 2 lab installed
export GOPROXY=off
for adapter in hashicorp-raft@1.99.0 dragonboat@4.99.0; do continues 3 adapters build $adapter; done
mkdir -p future/tracker && touch future/raft.go future/rawnode.go && printf 'module go.etcd.io/raft/v3\ngo 1.999\n' >future/go.mod
expect 3 "using go1.27.5, because go1.24.4" adapters build etcd-raft --path future
prints "needs Go 1.999, but this is $REAL_VERSION"

GOTOOLCHAIN=local
rejects 'export GOTOOLCHAIN=auto' lab installed --quiet
for adapter in hashicorp-raft dragonboat; do expect 3 'export GOTOOLCHAIN=auto' adapters build $adapter; done
expect 3 'needs Go 1.999, but this is go1.24.4; install it from https://go.dev/dl/' adapters build etcd-raft --path future
finish
