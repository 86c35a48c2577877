//! A follower purges its log before it has stored the leader's snapshot, and cannot start again.
//!
//! The library passes the snapshot to the task of the state machine, and purges without waiting for
//! it. Version 0.10 waits. Run it with `cargo run --no-default-features -F v0-9 --example early_purge`;
//! it uses only openraft and Tokio.
extern crate openraft_0_9 as openraft;

mod node;

use std::time::Duration;

fn main() {
    let store = node::Store::new(vec![Default::default()]);
    store.0.borrow_mut().is_slow = true;
    // The end of this runtime is the crash.
    node::run(async {
        let raft = node::start(2, &store).await.unwrap();
        let install = raft.install_snapshot(node::chunk(0, b"x=1;", true));
        tokio::time::timeout(Duration::from_millis(100), install).await.unwrap_err();
    });
    println!("the snapshot is not stored, and the log is purged up to {:?}", store.0.borrow().purged);
    node::run(async {
        match node::start(2, &store).await {
            Ok(_) => println!("the follower starts again"),
            Err(error) => println!("reproduced: the follower cannot start: {error}"),
        }
    });
}
