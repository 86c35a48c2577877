# cargo_lib.sh - sourced by the build.sh and the test.sh of an adapter in Rust, after build_lib.sh or test_lib.sh.
# shellcheck shell=sh disable=SC2154
export CARGO_TARGET_DIR="${XDG_CACHE_HOME:-${HOME:-}/.cache}/raftsim/cargo"

# cargo_build CRATE - builds $output for the pinned release of the library CRATE, for $version or for the checkout $path.
cargo_build() {
    _needed=$(sed -n 's/^rust-version = "1\.\(.*\)"/\1/p' "$here/Cargo.toml")
    _minor=$(cargo --version | cut -d . -f 2)
    [ "$_minor" -ge "$_needed" ] || unsupported "${here##*/} needs Rust 1.$_needed or later, and this is 1.$_minor; see https://rustup.rs"
    copy_project sdk/rust
    if [ -n "$version" ]; then
        sed -i "/^$1 = /s/\"=[^\"]*\"/\"=$version\"/" Cargo.toml
        cargo fetch --quiet 2>errors || ! grep -q "select a version for the requirement .$1 " errors ||
            unsupported "crates.io has no release $version of $1"
    elif [ -n "$path" ]; then
        [ ! -d "$path/$1" ] || path=$path/$1 # The crate's directory in a workspace.
        grep -qs "^name *= \"$1\"" "$path/Cargo.toml" || unsupported "$path has no crate $1"
        _quoted=$(printf %s "$path" | sed 's/[\\"]/\\&/g; s/[\\|&]/\\&/g')
        sed -i "/^$1 = /s|version = \"=[^\"]*\"|path = \"$_quoted\"|" Cargo.toml
    else
        set -- "$1" --locked
    fi
    shift
    # All adapters and versions share their compiled dependencies. They also share the name of their result, hence the lock. Cargo
    # judges sources by their time, so it could mistake another copy of the adapter or the SDK for this one.
    mkdir -p "$CARGO_TARGET_DIR"
    exec 9>"$CARGO_TARGET_DIR/raftsim.lock"
    flock 9
    touch src/lib.rs ../../sdk/rust/src/lib.rs
    cargo build --quiet "$@"
    cp "$CARGO_TARGET_DIR/debug/lib$(echo "${here##*/}" | tr - _)_adapter.so" "$output"
}

# example_reproduces NAME - the program reproduce/NAME.rs shows its bug.
example_reproduces() {
    cargo run --quiet --locked --manifest-path "$here/Cargo.toml" --example "$1" | grep '^reproduced: ' ||
        fail "the example $1 does not reproduce its bug"
}
