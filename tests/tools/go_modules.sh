#!/bin/sh
# go_modules.sh RAFTSIM - the Go SDK works in the module of a library without reaching that library's users, in a workspace, and from a
# vendor directory. Without cgo it says what is missing.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc python3
quick_go_builds
GOFLAGS="$GOFLAGS -modcacherw"
export RAFTSIM="$raftsim" RAFTSIM_SEEDS=1..1
unset GOWORK

# publish VERSION - puts the library into the proxy. As in Go's own archives, a nested module is left out.
publish() {
    mkdir -p "$work/proxy/library.example/raft/@v" "$work/archive/library.example"
    _files=$work/proxy/library.example/raft/@v/$1 _copy=$work/archive/library.example/raft@$1
    cp -R "$work/library" "$_copy" && cp "$_copy/go.mod" "$_files.mod" && echo "{\"Version\":\"$1\"}" >"$_files.info"
    for _nested in "$_copy"/*/go.mod; do rm -rf "${_nested%/go.mod}"; done
    python3 -c 'import shutil, sys; shutil.make_archive(sys.argv[1], "zip", *sys.argv[2:])' "$_files" "$work/archive" "library.example/raft@$1"
}

# user_go CODE ARGUMENT... - runs go with that proxy alone.
user_go() {
    _code=$1
    shift
    command_exits "$_code" env GOPROXY="file://$work/proxy" GOSUMDB=off GOMODCACHE="$work/modules" go "$@"
}

# ---- a library and its user ----

mkdir -p library/internal/log user
cd library || exit 1
printf 'module library.example/raft\n\ngo 1.19\n' | tee "$work/original.mod" >go.mod
echo 'package raft' >raft.go
echo 'package log' >internal/log/log.go
sed -n '/^## In an existing module/,/^## API/s|LIBRARY|library.example/raft|gp' "$root/sdk/go/README.md" | grep '^go mod edit' >"$work/commands"
exits 0 new-node go simulation
lacks out 'go work'
cd simulation || exit 1
command_exits 0 sh -e "$work/commands"
printf 'package main\n\nimport (\n\t_ "library.example/raft"\n\t_ "library.example/raft/internal/log"\n)\n' >library.go
command_exits 0 go mod tidy
command_exits 0 go test
cd .. || exit 1
command_exits 0 go mod tidy
command_exits 0 go vet ./...
cmp go.mod "$work/original.mod" || fail "the go.mod of the library has changed"
publish v1.0.0
go mod edit -require raftsim@v0.0.0 -replace raftsim=./simulation/raftsim
publish v1.1.0
cp "$work/original.mod" go.mod

cd "$work/user" || exit 1
printf 'module user\n\ngo 1.19\n\nrequire library.example/raft v1.0.0\n' >go.mod
printf 'package user\n\nimport _ "library.example/raft"\n' >user.go
user_go 0 mod tidy
user_go 0 build
user_go 0 mod download all
user_go 0 list -m all
equal "$(xargs <out)" 'user library.example/raft v1.0.0' "the modules of the user"
# This is what the README warns of.
go mod edit -require library.example/raft@v1.1.0
user_go 1 list -mod=mod -m all
prints 'malformed module path "raftsim"'

# ---- a workspace ----

cd "$work/library" || exit 1
go work init . && mkdir tests
exits 0 new-node go tests/node
grep -E '^  (cd|go) ' out >"$work/commands"
command_exits 0 sh -e "$work/commands"
prints PASS

# ---- without cgo ----

cd tests/node || exit 1
command_exits 1 env CGO_ENABLED=0 go build
prints 'raftsim needs cgo'
lacks err undefined

# ---- a vendor directory ----

cp -R "$root/sdk/go/example" "$root/sdk/go/raftsim" "$work"
cd "$work/example" || exit 1
command_exits 0 go mod vendor
rm -r ../raftsim
command_exits 0 go test
finish
