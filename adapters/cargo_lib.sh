# cargo_lib.sh - sourced by the build.sh and the test.sh of an adapter in Rust, after build_lib.sh or test_lib.sh.
# shellcheck shell=sh disable=SC2154
export CARGO_TARGET_DIR="${XDG_CACHE_HOME:-${HOME:-}/.cache}/raftsim/cargo"

# cargo_version CRATE - prints $version, or the version of the library CRATE in the checkout $path, which may be that of its workspace.
cargo_version() {
    [ -n "$path" ] || { echo "$version" && return; }
    grep -qs "^name *= \"$1\"" "$(crate_directory "$1")/Cargo.toml" || unsupported "$path has no crate $1"
    for _manifest in "$(crate_directory "$1")/Cargo.toml" "$(crate_directory "$1")/../Cargo.toml"; do
        grep -s -m 1 '^version' "$_manifest" | sed -n 's/^version *= *"\([^"]*\)".*/\1/p' | grep . && return
    done
    unsupported "$path does not state the version of $1"
}

# crate_directory CRATE - prints $path, or the crate's directory if that is a workspace.
crate_directory() { if [ -f "$path/$1/Cargo.toml" ]; then printf '%s\n' "$path/$1"; else printf '%s\n' "$path"; fi; }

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
        _quoted=$(crate_directory "$1" | sed 's/[\\"]/\\&/g; s/[\\|&]/\\&/g')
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

# copy_crate CRATE DIRECTORY - makes a writable copy of the pinned release, which can stand for a checkout.
copy_crate() {
    _manifest=$(cargo metadata --quiet --locked --format-version 1 --manifest-path "$here/Cargo.toml" |
        jq -r --arg name "$1" '.packages[] | select(.name == $name) | .manifest_path')
    cp -R "${_manifest%/*}" "$2" && chmod -R u+w "$2"
}

# build_is_refused TEXT ARGUMENT... - the adapter's build.sh exits with 3, and prints one line with the text.
build_is_refused() {
    _text=$1 _code=0
    shift
    "$here/build.sh" refused "$@" >out 2>&1 || _code=$?
    if [ $_code -ne 3 ] || [ "$(wc -l <out)" -ne 1 ] || ! grep -F -e "$_text" out; then fail "build.sh $*: exit $_code: $(cat out)"; fi
}
