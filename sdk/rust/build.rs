//! Passes the flags of this build on to `Test`. Only a build script can read them.
fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let flags = std::env::var("CARGO_ENCODED_RUSTFLAGS").unwrap_or_default();
    println!("cargo::rustc-env=RAFTSIM_RUSTFLAGS={flags}");
}
