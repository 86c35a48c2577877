//! Connects a replicated state machine, such as a key-value store, for `raftsim run --machine`. The
//! module mirrors `raftsim/machine.h`, which has the rules and the checks.
//!
//! Implement [`Machine`], and name the type in [`export_machine!`](crate::export_machine). A panic is
//! a finding.
//!
//! ```
//! use raftsim::machine::{Command, Machine, Random};
//!
//! #[derive(Default)]
//! struct Sum(u64);
//!
//! impl Machine for Sum {
//!     fn apply(&mut self, command: &Command) -> Vec<u8> {
//!         self.0 += command.text().parse::<u64>().unwrap();
//!         self.query(b"sum")
//!     }
//!     fn query(&self, _: &[u8]) -> Vec<u8> {
//!         self.0.to_string().into()
//!     }
//!     fn save(&self) -> Vec<u8> {
//!         self.0.to_le_bytes().into()
//!     }
//!     fn load(&mut self, snapshot: &[u8]) -> bool {
//!         snapshot.try_into().map(|bytes| self.0 = u64::from_le_bytes(bytes)).is_ok()
//!     }
//!     fn draw(random: &mut Random, is_query: bool) -> Vec<u8> {
//!         if is_query { "sum".into() } else { random.below(100).to_string().into() }
//!     }
//! }
//!
//! raftsim::export_machine!(Sum);
//! ```
#[allow(missing_docs)]
mod export;
pub(crate) mod ffi;

use crate::Directory;
use std::error::Error;
use std::marker::PhantomData;
use std::time::SystemTime;

#[doc(hidden)]
pub use {export::*, ffi::Impl};

/// The size of the largest command or query.
pub const COMMAND_MAX: usize = 1023;
/// The size of the largest reply.
pub const REPLY_MAX: usize = 4096;
/// The size of the largest snapshot.
pub const SNAPSHOT_MAX: usize = 1 << 20;

/// One replica. Its results must depend only on the commands, and not on a clock, random numbers or
/// the iteration order of a `HashMap`. A model, for `--model`, needs only `apply` and `query`.
#[allow(unused_variables)]
pub trait Machine: Sized + 'static {
    /// What the machine guarantees, and what it assumes.
    const SUPPORTS: &'static [Support] = &[];
    /// Describes a violated invariant in one sentence. It is checked after each command.
    const INVARIANT: Option<fn(&Self) -> Option<String>> = None;
    /// Describes the state in one line. Without it, findings show the bytes that differ.
    const DESCRIBE: Option<fn(&Self) -> String> = None;

    /// Executes a committed command, and returns its reply.
    fn apply(&mut self, command: &Command) -> Vec<u8>;
    /// Answers a read-only query.
    fn query(&self, query: &[u8]) -> Vec<u8>;
    /// Returns a snapshot. Equal states must give equal bytes.
    fn save(&self) -> Vec<u8> {
        unimplemented!("only a model can do without Machine::save")
    }
    /// Replaces the state, even if it is not empty. Returns false if the snapshot is invalid.
    fn load(&mut self, snapshot: &[u8]) -> bool {
        unimplemented!("only a model can do without Machine::load")
    }
    /// Generates a command or a query, which is not empty. If every random number is 0, it should be
    /// the simplest one. A small key space finds more bugs.
    fn draw(random: &mut Random, is_query: bool) -> Vec<u8> {
        unimplemented!("only a model can do without Machine::draw")
    }
}

/// A machine that restarts from its own files. A crash may interrupt `open`, `apply` or `load`
/// between any two file operations.
pub trait Store: Machine {
    /// Recovers the machine from its directory, which is empty at first.
    fn open(directory: Directory) -> Result<Self, Box<dyn Error>>;
    /// Returns the index of the last command in the state, or 0. A snapshot must contain it.
    fn applied(&self) -> u64;
}

/// A [`Store`] that runs like a process of its own, and uses `std::fs` for its directory.
pub trait ThreadedStore: Machine + Send {
    /// See [`Store::open`].
    fn open() -> Result<Self, Box<dyn Error>>;
    /// See [`Store::applied`].
    fn applied(&self) -> u64;
}

/// A guarantee or an assumption of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Support {
    /// It returns the original reply to a client's retry, without executing the command again.
    /// Otherwise it gets no duplicates.
    Retries = 1,
    /// No crash of the store undoes an `apply` or `load` that has returned.
    Durable = 2,
    /// The store calls [`Directory::stat`], [`Directory::link`] or [`crate::File::stat`], which
    /// also work without this.
    ExtendedFiles = 4,
    /// No crash interrupts an `open` that finds the directory empty. A later power loss still takes
    /// what that call has not synced.
    NoCreationCrash = 8,
    /// The disk writes sectors of 4,096 bytes instead of 512, so no crash tears an aligned page.
    LargeSectors = 16,
}

/// A committed command.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Command<'a> {
    /// What [`Machine::draw`] has generated, or a scenario has proposed.
    pub bytes: &'a [u8],
    /// Its log index. Entries that are not commands leave gaps.
    pub index: u64,
    /// From 1 to 31, or 0 for a command that is never retried.
    pub client: u32,
    /// It increases with each new command of the client, and is unchanged in a retry.
    pub serial: u64,
    /// The leader's wall clock, which is the same on all replicas. It may go back.
    pub time: SystemTime,
}

impl<'a> Command<'a> {
    /// Returns the bytes as text. Panics if they are not UTF-8.
    #[track_caller]
    pub fn text(&self) -> &'a str {
        std::str::from_utf8(self.bytes).expect("the command is text")
    }
}

/// An executed command.
#[derive(Clone, Copy, Debug)]
#[allow(missing_docs)]
pub struct Exchange<'a> {
    pub command: &'a [u8],
    pub reply: &'a [u8],
}

/// The random source of [`Machine::draw`]. It returns the same numbers in a replay.
#[derive(Debug)]
pub struct Random<'a>(*mut ffi::Dice, PhantomData<&'a ()>);

impl<'a> Random<'a> {
    /// Returns a number below `bound`.
    pub fn below(&mut self, bound: u32) -> u32 {
        assert!(bound > 0, "no number is below zero");
        // SAFETY: the pointer is valid until `draw` returns.
        unsafe { ((*self.0).roll)(self.0, bound) }
    }

    /// Returns the last executed command for `age` 0, the one before it for 1, and so on. Expect
    /// `None` at any time.
    pub fn earlier(&mut self, age: u32) -> Option<Exchange<'a>> {
        let mut out = std::mem::MaybeUninit::<ffi::Exchange>::uninit();
        // SAFETY: the call fills in `out` if it succeeds. All pointers are valid until `draw` returns.
        unsafe {
            let out =
                ((*self.0).earlier)(self.0, age, out.as_mut_ptr()).then(|| out.assume_init())?;
            let command = crate::ffi::slice(out.command, out.command_size);
            Some(Exchange { command, reply: crate::ffi::slice(out.reply, out.reply_size) })
        }
    }
}
