//! Detects `std::backtrace` and `async fn` in traits, which Debian 12's Rust 1.63 does not have, and
//! passes the flags of this build on to `Test`.
use std::{env, process::Command};

fn minor_version() -> Option<u32> {
    let output = Command::new(env::var_os("RUSTC")?).arg("--version").output().ok()?;
    String::from_utf8(output.stdout).ok()?.split('.').nth(1)?.parse().ok()
}

fn main() {
    println!("cargo:rerun-if-changed=build.rs");
    let flags = env::var("CARGO_ENCODED_RUSTFLAGS").unwrap_or_default();
    println!("cargo:rustc-env=RAFTSIM_RUSTFLAGS={flags}");
    let minor = minor_version().unwrap_or(u32::MAX);
    if minor >= 80 {
        println!("cargo:rustc-check-cfg=cfg(has_backtrace, has_async_traits)");
    }
    if minor >= 65 {
        println!("cargo:rustc-cfg=has_backtrace");
    }
    if minor >= 75 {
        println!("cargo:rustc-cfg=has_async_traits");
    }
}
