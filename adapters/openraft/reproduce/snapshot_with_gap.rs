//! A follower installs a snapshot of which it has missed a chunk.
//!
//! A follower that has lost a transfer, for example in a restart, normally refuses the next chunk. But
//! a late copy of the first chunk begins the same snapshot again, and the library then accepts any
//! offset. This has not been reported upstream. Run it with
//! `cargo run --no-default-features -F v0-9 --example snapshot_with_gap`; it uses only openraft and Tokio.
extern crate openraft_0_9 as openraft;

mod node;

const SNAPSHOT: &[u8] = b"x=1;y=2;z=3;";
const CHUNK_SIZE: usize = 4;

fn main() {
    node::run(async {
        let store = node::Store::new(vec![Default::default()]);
        let raft = node::start(2, &store).await.unwrap();
        // The late copy of chunk 0, and then the leader's next chunk.
        for number in [0, 2] {
            let (offset, end) = (number * CHUNK_SIZE, (number + 1) * CHUNK_SIZE);
            let chunk = node::chunk(offset, &SNAPSHOT[offset..end], end == SNAPSHOT.len());
            println!("chunk {number} is accepted: {}", raft.install_snapshot(chunk).await.is_ok());
        }
        let installed = &store.0.borrow().snapshot;
        let verdict = if installed.is_empty() || installed == SNAPSHOT { "no gap" } else { "reproduced" };
        println!("{verdict}: the state machine got \"{}\"", installed.escape_ascii());
    });
}
