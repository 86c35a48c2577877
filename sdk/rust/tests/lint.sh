#!/bin/sh
# lint.sh RAFTSIM - runs rustfmt, clippy and rustdoc on the SDK, its template and its tests.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
generate
cp "$sdk/tests/calls/lib.rs" tests/calls.rs
mkdir examples
for name in threads replies machine; do
    cp "$sdk/tests/$name/lib.rs" "examples/$name.rs"
    printf '\n[[example]]\nname = "%s"\ncrate-type = ["cdylib"]\n' "$name" >>Cargo.toml
done
succeeds cargo fmt --all --check
succeeds cargo clippy --all-targets -p node -p raftsim -- -D warnings
succeeds env RUSTDOCFLAGS='-D warnings' cargo doc -p raftsim
finish
