//! Runs raftsim from `cargo test`.
use std::path::Path;
use std::process::Command;
use std::{env, fs};

/// With these flags of rustc, raftsim can preempt a thread between basic blocks.
const PREEMPTION: [&str; 3] = [
    "-Cpasses=sancov-module",
    "-Cllvm-args=-sanitizer-coverage-level=3",
    "-Cllvm-args=-sanitizer-coverage-trace-pc",
];

/// The test of a package whose library is a node.
///
/// ```no_run
/// raftsim::Test { options: &["--nodes", "3..5"], ..Default::default() }.run();
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Test<'a> {
    /// A range such as `1..200`, unless the variable `RAFTSIM_SEEDS` is set.
    pub seeds: &'a str,
    /// More arguments for `raftsim run`.
    pub options: &'a [&'a str],
    /// More arguments for `cargo build`, such as features.
    pub build_options: &'a [&'a str],
}

impl Default for Test<'_> {
    fn default() -> Self {
        Self { seeds: "1..200", options: &[], build_options: &[] }
    }
}

impl Test<'_> {
    /// Builds the library, replays the directory `scenarios`, and runs the seeds with the known
    /// findings of `known.txt`. The package need not have those two. The program is `$RAFTSIM`, or
    /// `raftsim` on the `PATH`.
    ///
    /// A node with [threads](crate::threads) is built with the flags that make it preemptible, in
    /// the directory of an explicit target, such as `target/x86_64-unknown-linux-gnu`.
    ///
    /// # Panics
    /// If the seeds are a bare number, or a command fails; the message has its output.
    #[track_caller]
    pub fn run(&self) {
        let seeds = variable("RAFTSIM_SEEDS", self.seeds);
        assert!(
            seeds.parse::<u128>().is_err(),
            "the seeds must be a range: write 1..{seeds}, or {seeds}..{seeds} for that one seed"
        );
        let library = self.build_node();
        let raftsim = |command| {
            let mut raftsim = Command::new(variable("RAFTSIM", "raftsim"));
            raftsim.args([command, "--node", &library]);
            if Path::new("known.txt").exists() {
                raftsim.args(["--known", "known.txt"]);
            }
            raftsim
        };
        let mut results = Vec::new();
        if Path::new("scenarios").is_dir() {
            results.push(output_of(raftsim("replay").arg("scenarios")));
        }
        // The seeds also run after a failure, because only their findings are shrunk and reported.
        let mut run = raftsim("run");
        run.args(["--seeds", &seeds]).args(self.options);
        results.push(output_of(&mut run));
        results.iter().flatten().for_each(|output| print!("{output}"));
        let failures: Vec<_> = results.into_iter().filter_map(Result::err).collect();
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }

    /// Builds the library like [`run`](Self::run), and runs the conformance tests of
    /// `raftsim check-node` with the known findings of `known.txt`.
    ///
    /// # Panics
    /// If a command fails; the message has its output.
    #[track_caller]
    pub fn check_node(&self) {
        let mut raftsim = Command::new(variable("RAFTSIM", "raftsim"));
        raftsim.args(["check-node", &self.build_node()]);
        if Path::new("known.txt").exists() {
            raftsim.args(["--known", "known.txt"]);
        }
        match output_of(&mut raftsim) {
            Ok(output) => print!("{output}"),
            Err(failure) => panic!("{failure}"),
        }
    }

    #[track_caller]
    fn build_node(&self) -> String {
        let library = self.build(|_| ());
        if has_threads(&library) {
            return self.build(|cargo| self.add_preemption(cargo));
        }
        library
    }

    /// `cargo test` does not build a `cdylib`, because no test can link to it. Returns its path.
    #[track_caller]
    fn build(&self, adjust: impl FnOnce(&mut Command)) -> String {
        let mut cargo = Command::new(variable("CARGO", "cargo"));
        cargo.args(["build", "--lib", "--message-format=json-render-diagnostics"]);
        if !cfg!(debug_assertions) {
            cargo.arg("--release");
        }
        adjust(&mut cargo);
        let messages = match output_of(cargo.args(self.build_options)) {
            Ok(messages) => messages,
            Err(failure) => panic!("{failure}"),
        };
        // The package is built after its dependencies.
        let library = messages.lines().rev().find_map(library_of);
        library.expect("the package needs crate-type = [\"cdylib\"] in the [lib] of its Cargo.toml")
    }

    /// Keeps the flags with which this test was built. An explicit target keeps all of them from build
    /// scripts, which could not be linked with the new ones.
    fn add_preemption(&self, cargo: &mut Command) {
        let usual = option_env!("RAFTSIM_RUSTFLAGS").unwrap_or_default().split_terminator('\x1f');
        cargo.env(
            "CARGO_ENCODED_RUSTFLAGS",
            usual.chain(PREEMPTION).collect::<Vec<_>>().join("\x1f"),
        );
        if !self.build_options.iter().any(|option| option.split('=').next() == Some("--target")) {
            cargo.arg(format!("--target={}-unknown-linux-gnu", env::consts::ARCH));
        }
    }
}

/// Looks for the symbol of `threaded.h`. The name is assembled, so that this code does not contain it.
fn has_threads(library: &str) -> bool {
    let symbol = format!("\0raftsim_{}\0", "THREADED".to_lowercase());
    let bytes = fs::read(library).unwrap_or_default();
    bytes.windows(symbol.len()).any(|window| window == symbol.as_bytes())
}

/// Finds the shared library in a JSON message of Cargo.
fn library_of(message: &str) -> Option<String> {
    let (target, files) = message.split_once(r#""filenames":[""#)?;
    let (files, _) = files.split_once(r#""],""#)?;
    let library = files.split(r#"",""#).find(|file| file.ends_with(".so"))?;
    target.contains(r#""cdylib""#).then(|| library.replace(r#"\""#, "\"").replace(r"\\", r"\"))
}

fn variable(name: &str, default: &str) -> String {
    env::var(name).ok().filter(|value| !value.is_empty()).unwrap_or_else(|| default.into())
}

/// Returns the standard output or, if the command fails, the command with all its output.
#[track_caller]
fn output_of(command: &mut Command) -> Result<String, String> {
    let output = match command.output() {
        Ok(output) => output,
        Err(error) => panic!("cannot run {command:?}: {error}; set RAFTSIM or the PATH"),
    };
    let (out, err) =
        (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    if output.status.success() {
        Ok(out.into())
    } else {
        Err(format!("{command:?}: {}\n{err}{out}", output.status))
    }
}
