//! With asynchronous writes, a sole voter replicates two different entries with one index and term.
//!
//! It wins its election at once, and a leader's messages need not wait for its writes. Its learner
//! therefore gets entries of a term that a crash can still take back. This has not been reported
//! upstream. Run it with `cargo run --example term_used_twice`; it uses only raft-rs.
use raft::{prelude::*, storage::MemStorage};

type Node = RawNode<MemStorage>;

fn start(id: u64) -> Node {
    let logger = slog::Logger::root(slog::Discard, slog::o!());
    RawNode::new(&Config::new(id), MemStorage::new_with_conf_state(([1], [2])), &logger).unwrap()
}

/// Returns the messages that may be sent, and adds the committed commands to `applied`.
fn handle_readys(node: &mut Node, has_disk: bool, applied: &mut Vec<String>) -> Vec<Message> {
    let mut messages = vec![];
    while node.has_ready() {
        let mut ready = node.ready();
        let (number, persisted) = (ready.number(), ready.take_persisted_messages());
        node.store().wl().append(ready.entries()).unwrap();
        messages.extend(ready.take_messages());
        let commands = ready.committed_entries().iter().filter(|entry| !entry.data.is_empty());
        applied.extend(commands.map(|entry| String::from_utf8_lossy(&entry.data).into_owned()));
        node.advance_append_async(ready);
        if has_disk {
            node.on_persist_ready(number);
            messages.extend(persisted);
        }
    }
    messages
}

fn main() {
    let (mut learner, mut at_voter, mut at_learner) = (start(2), vec![], vec![]);
    // The voter's first incarnation completes no write, so the second starts on the same empty disk.
    for (has_disk, command) in [(false, "x=1"), (true, "x=2")] {
        let mut voter = start(1);
        voter.campaign().unwrap();
        voter.propose(vec![], command.into()).unwrap();
        for _ in 0..5 {
            voter.ping();
            for message in handle_readys(&mut voter, has_disk, &mut at_voter) {
                learner.step(message).unwrap();
            }
            for message in handle_readys(&mut learner, true, &mut at_learner) {
                voter.step(message).unwrap();
            }
        }
    }
    let verdict = if at_voter == at_learner { "they agree" } else { "reproduced" };
    println!("{verdict}: the voter applied {at_voter:?}, and the learner {at_learner:?}");
}
