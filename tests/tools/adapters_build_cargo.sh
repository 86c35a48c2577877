#!/bin/sh
# adapters_build_cargo.sh RAFTSIM - the build of an adapter in Rust delivers the code of the given checkout, whatever the shared cache holds.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require cargo rustc flock

# Cargo's JSON has to escape this path.
export XDG_CACHE_HOME="$work/my \"cache\""
mkdir -p adapters/stub/src sdk/rust/src sdk/coverage
cp -R "$root/adapters/scripts" adapters
cp "$root/sdk/coverage/counters.sh" sdk/coverage
: >sdk/rust/src/lib.rs
echo cargo=cargo >adapters/stub/needs
cat >adapters/stub/build.sh <<'END'
#!/bin/sh
. "$(dirname "$0")/../scripts/build_lib.sh"
. "$here/../scripts/cargo_lib.sh"
cargo_build library
END
chmod +x adapters/stub/build.sh
cat >adapters/stub/Cargo.toml <<'END'
[package]
name = "stub-adapter"
version = "0.1.0"
edition = "2021"
rust-version = "1.56"
[lib]
crate-type = ["cdylib"]
[dependencies]
library = { version = "=1.0.0" }
END
echo '#[no_mangle] pub static mut MARK: &str = library::MARK;' >adapters/stub/src/lib.rs

# checkout DIRECTORY MARK - creates a library that takes the mark from a second crate, as raft-rs takes its messages.
checkout() {
    mkdir -p "$1/src" "$1/inner/src"
    printf '[package]\nname = "%s"\nversion = "1.0.0"\nedition = "2021"\n' inner >"$1/inner/Cargo.toml"
    printf '[package]\nname = "%s"\nversion = "1.0.0"\nedition = "2021"\n[dependencies]\ninner = { path = "inner" }\n' library >"$1/Cargo.toml"
    echo 'pub use inner::MARK;' >"$1/src/lib.rs"
    echo "pub const MARK: &str = \"$2\";" >"$1/inner/src/lib.rs"
}

# delivers MARK DIRECTORY [VARIABLE=VALUE]...
delivers() {
    _mark=$1 _directory=$2
    shift 2
    command_exits 0 env "$@" adapters/scripts/build.sh stub --path "$_directory"
    has build/adapters/stub.so "$_mark"
}

checkout a first-checkout
checkout b second-checkout
checkout c older-checkout
delivers first-checkout a
# With an explicit target, cargo writes its result to another directory.
delivers second-checkout b "CARGO_BUILD_TARGET=$(rustc -vV | sed -n 's/^host: //p')"
# Files that are older than the previous build take the place of its sources, as when an archive is unpacked.
rm -r a && mv c a
delivers older-checkout a

echo 'not Rust' >a/src/lib.rs
command_exits 5 adapters/scripts/build.sh stub --path a
prints "not Rust" "the build of stub failed"
finish
