#!/bin/sh
# lint.sh RAFTSIM - runs rustfmt, clippy and rustdoc on the SDK, its template and its tests.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
generate
cp "$sdk/tests/calls/lib.rs" tests/calls.rs
mkdir examples && cp "$sdk/tests/threads/lib.rs" examples/threads.rs
printf '\n[[example]]\nname = "threads"\ncrate-type = ["cdylib"]\n' >>Cargo.toml
succeeds cargo fmt --all --check
succeeds cargo clippy --all-targets -p node -p raftsim -- -D warnings
succeeds env RUSTDOCFLAGS='-D warnings' cargo doc -p raftsim
finish
