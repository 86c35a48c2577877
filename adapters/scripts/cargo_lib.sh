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

# cargo_build CRATE [OPTION]... - builds $output for the pinned release of the library CRATE, for $version or for the checkout $path.
# The options are those of `cargo build`. If Cargo.toml has several versions of the library, $dependency is the name of this one.
cargo_build() {
    _crate=$1 _line="/^${dependency:-$1} = /"
    shift
    _needed=$(sed -n 's/^rust-version = "1\.\(.*\)"/\1/p' "$here/Cargo.toml")
    _minor=$(cargo --version | cut -d . -f 2)
    [ "$_minor" -ge "$_needed" ] || unsupported "${here##*/} needs Rust 1.$_needed or later, and this is 1.$_minor; see https://rustup.rs"
    copy_project sdk/rust
    # shellcheck source=sdk/coverage/counters.sh
    . "$root/sdk/coverage/counters.sh"
    cargo_use_counters "$counters"
    if [ -n "$version" ]; then
        # Cargo selects a yanked release only by --precise, which needs a requirement that the locked release meets, too.
        _pinned=$(sed -n "${_line}s/.*\"=\([^\"]*\)\".*/\1/p" Cargo.toml)
        _range=$(printf '%s\n' "$version" "$_pinned" | sort -V | sed '1s/^/>=/; 2s/^/<=/' | paste -s -d ,)
        sed -i "${_line}s/\"=[^\"]*\"/\"$_range\"/" Cargo.toml
        if ! cargo update --quiet "$_crate@$_pinned" --precise "$version" 2>errors; then
            ! grep -q "no matching package named .$_crate. found" errors || unsupported "crates.io has no release $version of $_crate"
            cat errors >&2
            exit 1
        fi
    elif [ -n "$path" ]; then
        _quoted=$(crate_directory "$_crate" | sed 's/[\\"]/\\&/g; s/[\\|&]/\\&/g')
        sed -i "${_line}s|version = \"=[^\"]*\"|path = \"$_quoted\"|" Cargo.toml
        cargo fetch --quiet
    else
        set -- "$@" --locked
    fi
    # All adapters and versions share their compiled dependencies. They also share the name of their result, hence the lock.
    mkdir -p "$CARGO_TARGET_DIR"
    exec 9>"$CARGO_TARGET_DIR/raftsim.lock"
    flock 9
    # Cargo judges local sources by their path and time, so it would mistake older files for those that it has compiled before. The
    # local packages, which are the adapter, the SDK and those of a checkout, have no `source` in the lock file.
    # shellcheck disable=SC2046 # The name of a package has no spaces.
    cargo clean --quiet $(awk -v RS= -F '"' '/^\[\[package\]\]/ && !/\nsource = / { print "--package", $2 }' Cargo.lock)
    # The directory of the result depends on the user's configuration, such as `build.target`, so only cargo knows it.
    cargo build --quiet --message-format=json-render-diagnostics "$@" >messages
    _name=lib$(echo "${here##*/}" | tr - _)_adapter.so
    _library=$(sed -nE 's/.*"filenames":\["(([^"\\]|\\.)*\/'"$_name"')".*/\1/p' messages | sed 's/\\\(.\)/\1/g')
    [ -f "$_library" ] || { echo "raftsim: cargo did not build exactly one $_name" >&2 && exit 1; }
    cp "$_library" "$output"
    keep_sources "$(cargo_sources "$_crate" messages)"
}

# example_reproduces NAME [OPTION]... - the program reproduce/NAME.rs shows its bug. The lock keeps another build from removing the program.
example_reproduces() {
    flock "$CARGO_TARGET_DIR/raftsim.lock" cargo run --quiet --locked --manifest-path "$here/Cargo.toml" --example "$@" |
        grep '^reproduced: ' || fail "the example $1 does not reproduce its bug"
}

# copy_crate CRATE DIRECTORY [OPTION]... - makes a writable copy of the pinned release, which can stand for a checkout.
# The options select features.
copy_crate() {
    _crate=$1 _copy=$2
    shift 2
    _manifest=$(cargo metadata --quiet --locked --format-version 1 --manifest-path "$here/Cargo.toml" "$@" |
        jq -r --arg name "$_crate" '.packages[] | select(.name == $name) | .manifest_path')
    cp -R "${_manifest%/*}" "$_copy" && chmod -R u+w "$_copy"
}

# build_is_refused TEXT ARGUMENT... - the adapter's build.sh exits with 3, and prints one line with the text.
build_is_refused() {
    _text=$1 _code=0
    shift
    "$here/build.sh" refused "$@" >out 2>&1 || _code=$?
    if [ $_code -ne 3 ] || [ "$(wc -l <out)" -ne 1 ] || ! grep -F -e "$_text" out; then fail "build.sh $*: exit $_code: $(cat out)"; fi
}
