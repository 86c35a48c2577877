//! A deposed leader sends an entry of its successor as the continuation of its own, replaced log.
//!
//! Its replication tasks keep running, and read the log after the next leader has rewritten it. A
//! follower that is still in the old term accepts the request, which breaks the Log Matching
//! Property. Run it with `cargo run --no-default-features -F v0-9 --example spliced_log`;
//! it uses only openraft and Tokio.
extern crate openraft_0_9 as openraft;

#[allow(dead_code)] // This program needs no snapshot.
mod node;

use openraft::{CommittedLeaderId, Entry, EntryPayload, LogId, Membership, MessageSummary, Vote};
use std::time::Duration;
use tokio::time::sleep;

fn id(term: u64, index: u64) -> LogId<u64> {
    LogId::new(CommittedLeaderId::new(term, term), index)
}

fn main() {
    const STEP: Duration = Duration::from_millis(200);
    let blank = |term, index| Entry { log_id: id(term, index), payload: EntryPayload::Blank };
    let voters = EntryPayload::Membership(Membership::new(vec![(1..=5).collect()], None));
    let store = node::Store::new(vec![Entry { log_id: LogId::default(), payload: voters }, blank(1, 1)]);
    node::run(async {
        // Node 1 leads term 1, and only node 3 gets entry 2.
        let raft = node::start(1, &store).await.unwrap();
        let _first = raft.client_write_ff("x=1".into()).await.unwrap();
        sleep(STEP).await;

        // The task for node 3 reads entry 3 slowly. Meanwhile the leader of term 2 replaces both entries.
        store.0.borrow_mut().read_delay = 2 * STEP;
        let _second = raft.client_write_ff("x=2".into()).await.unwrap();
        sleep(STEP).await;
        let (vote, entries) = (Vote::new_committed(2, 2), vec![blank(2, 2), blank(2, 3)]);
        let request =
            openraft::raft::AppendEntriesRequest { vote, prev_log_id: Some(id(1, 1)), entries, leader_commit: None };
        raft.append_entries(request).await.unwrap();
        sleep(2 * STEP).await;
    });
    let sent = &store.0.borrow().sent;
    match sent.iter().find(|r| r.prev_log_id == Some(id(1, 2)) && r.entries.iter().any(|e| e.log_id == id(2, 3))) {
        Some(request) => println!("reproduced: no leader had the log that node 3 gets by {}", request.summary()),
        None => println!("no request joins the two logs"),
    }
}
