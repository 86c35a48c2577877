//! A deterministic executor with virtual time, for a Raft that is written with `async`.
//!
//! A node owns one [`Executor`], declares [`Variation::Tasks`](crate::Variation::Tasks), and passes
//! its events on. Each event polls tasks until all of them wait. The functions of this module act
//! on the executor whose task is running, so they can implement a library's runtime trait. They
//! panic anywhere else. A node can implement `AsyncNode` instead, and the SDK passes
//! the events on.
//!
//! ```
//! use raftsim::task::{self, Executor};
//! use raftsim::{Config, Declaration, Host, Node, NodeId, Outcome, Variation};
//! use std::time::Duration;
//!
//! /// Asks node 1 for the leader, and refuses each command with its answer.
//! struct Relay(Host, Executor);
//!
//! impl Node for Relay {
//!     const DECLARATION: Declaration =
//!         Declaration { variations: &[Variation::Tasks], ..Declaration::level(0) };
//!
//!     fn start(host: Host, config: &Config) -> Self {
//!         Relay(host.clone(), Executor::new(&host, config))
//!     }
//!     fn receive(&mut self, from: NodeId, packet: &[u8]) {
//!         self.1.receive(from, packet, |call| async { call.reply(&[1], "leader-reply", None) });
//!     }
//!     fn timer(&mut self, _: u64) {
//!         self.1.run();
//!     }
//!     fn propose(&mut self, request: u64, _: &[u8]) {
//!         let host = self.0.clone();
//!         self.1.start(async move {
//!             let answer = task::call(1, b"", "leader", None);
//!             let answer = task::timeout(Duration::from_millis(50), answer).await;
//!             let leader = answer.map_or(0, |bytes| bytes[0].into());
//!             host.reply(request, Outcome::Refused { leader });
//!         });
//!     }
//! }
//! ```
mod executor;
mod io;
mod node;
#[cfg(test)]
mod test_executor;
mod time;

pub use executor::{Executor, JoinHandle, count, random, spawn};
pub use io::{Call, Reply, SharedLog, TryReply, call, sync, try_call};
pub use node::{Async, AsyncNode};
pub use time::{Elapsed, Instant, Sleep, Timeout, now, sleep, sleep_until, timeout, timeout_at};
