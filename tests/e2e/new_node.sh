#!/bin/sh
# new_node.sh RAFTSIM - an installed raftsim creates the same projects as one in a checkout, without build output, and overwrites
# nothing. sdk/*/tests/run.sh builds and runs them.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/lib.sh"
require python3

command_exits 0 "$root/tools/install_data.py" "$work/usr/share/raftsim"
mkdir usr/bin && cp "$raftsim" usr/bin/
mkdir -p usr/share/raftsim/sdk/rust/template/target
touch usr/share/raftsim/sdk/rust/template/target/output usr/share/raftsim/sdk/rust/template/libnode.so
files() { (cd "$1" && find . -type f -printf '%p %m\n' | sort); }

for manifest in "$root"/sdk/*/manifest; do
    language=$(basename "$(dirname "$manifest")")
    expect 0 "cd $language" new-node "$language" "$language"
    prints "export RAFTSIM=$raftsim" "$raftsim check-node "
    has "$language/.gitignore" raftsim-out/
    command_exits 0 usr/bin/raftsim new-node "$language" "installed-$language"
    diff -r "$language" "installed-$language" || fail "the installed template of $language differs"
    equal "$(files "installed-$language")" "$(files "$language")" "the files and modes of $language"
done
command_exits 0 usr/bin/raftsim new-node cpp --threads threads
has threads/node.cpp RAFTSIM_EXPORT_THREADED
rejects 'only cpp has a sample with threads' new-node go --threads go-threads
[ -x java/node.sh ] || fail "the launcher is not executable"

echo mine >rust/Cargo.toml
rejects 'cannot create rust: File exists' new-node rust rust
has rust/Cargo.toml mine
rejects "unknown language 'ruby'" new-node ruby ruby
[ ! -e ruby ] || fail "an unknown language leaves a directory"
command_exits 0 env PATH=/nonexistent "$raftsim" new-node rust other
prints 'missing: cargo (Debian: apt install cargo)'
finish
