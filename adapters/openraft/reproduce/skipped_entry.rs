//! A deposed leader purges an entry that its replication task is about to read, and the task sends
//! the next one in its place.
//!
//! The follower fails a debug assertion. In a release build it stores a log with a gap, and panics
//! only after its state machine has skipped the committed entry. Run it with
//! `cargo run --no-default-features -F v0-9 --example skipped_entry`, with or without `--release`;
//! it uses only openraft and Tokio.
extern crate openraft_0_9 as openraft;

#[allow(dead_code)] // This program sends no snapshot.
mod node;

use openraft::raft::AppendEntriesRequest;
use openraft::{CommittedLeaderId, Entry, EntryPayload, LogId, Membership, MessageSummary, Vote};
use std::time::Duration;
use tokio::time::sleep;

const STEP: Duration = Duration::from_millis(200);

fn id(index: u64) -> LogId<u64> {
    LogId::new(CommittedLeaderId::new(1, 1), index)
}

fn new_store() -> node::Store {
    let voters = EntryPayload::Membership(Membership::new(vec![(1..=5).collect()], None));
    let blank = Entry { log_id: id(1), payload: EntryPayload::Blank };
    node::Store::new(vec![Entry { log_id: LogId::default(), payload: voters }, blank])
}

/// Returns a heartbeat of the leader of term 2, which has all four entries of term 1.
fn heartbeat(commit: u64) -> AppendEntriesRequest<node::Types> {
    let (vote, leader_commit) = (Vote::new_committed(2, 2), Some(id(commit)));
    AppendEntriesRequest { vote, prev_log_id: Some(id(4)), entries: vec![], leader_commit }
}

fn main() {
    node::run(async {
        // Node 1 leads term 1. Its task for node 3 sends entry 2, and then reads 3 and 4 slowly.
        let store = new_store();
        let leader = node::start(1, &store).await.unwrap();
        sleep(STEP).await;
        store.0.borrow_mut().read_delay = 3 * STEP;
        for command in ["x=1", "x=2", "x=3"] {
            drop(leader.client_write_ff(command.into()).await.unwrap());
        }
        sleep(4 * STEP).await;

        // Meanwhile node 1 becomes a follower, applies entry 3, and purges it.
        store.0.borrow_mut().read_delay = Duration::ZERO;
        leader.append_entries(heartbeat(3)).await.unwrap();
        sleep(STEP / 2).await;
        leader.trigger().snapshot().await.unwrap();
        sleep(STEP / 2).await;
        leader.trigger().purge_log(3).await.unwrap();
        sleep(2 * STEP).await;

        let sent = store.0.take().sent;
        let skips = |r: &&AppendEntriesRequest<_>| r.prev_log_id == Some(id(2)) && r.entries.len() == 1;
        match sent.iter().find(skips) {
            Some(request) => println!("reproduced: node 3 gets no entry 3 by {}", request.summary()),
            None => return println!("no request skips an entry"),
        }

        // Node 3 gets these requests, and then hears from the next leader.
        let store = new_store();
        let follower = node::start(3, &store).await.unwrap();
        for request in sent.into_iter().chain([heartbeat(4)]) {
            if let Err(error) = follower.append_entries(request).await {
                return println!("node 3 has stopped: {error}");
            }
        }
        sleep(STEP).await;
        println!("node 3 has applied {:?}", Vec::from_iter(store.0.borrow().applied.iter().map(|id| id.index)));
    });
}
