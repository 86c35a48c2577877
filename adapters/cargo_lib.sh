# cargo_lib.sh - sourced after build_lib.sh by the build.sh of an adapter in Rust.
# shellcheck shell=sh disable=SC2154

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
    export CARGO_TARGET_DIR="${cache%/*}/cargo"
    mkdir -p "$CARGO_TARGET_DIR"
    exec 9>"$CARGO_TARGET_DIR/raftsim.lock"
    flock 9
    touch src/lib.rs ../../sdk/rust/src/lib.rs
    cargo build --quiet "$@"
    cp "$CARGO_TARGET_DIR/debug/lib$(echo "${here##*/}" | tr - _)_adapter.so" "$output"
}
