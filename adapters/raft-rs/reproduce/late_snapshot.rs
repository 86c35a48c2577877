//! After `request_snapshot`, a follower installs an older snapshot and deletes a committed entry.
//!
//! While a request is pending, `restore` replaces the log by any snapshot from the commit index on,
//! also by one below the requested index. This has not been reported upstream. Run it with
//! `cargo run --example late_snapshot`; it uses only raft-rs.
mod cluster;

fn main() {
    let [mut a, mut b, mut c] = cluster::start(|_| {});

    // A snapshot of entry 1 is delayed, and b forgets in a restart that it has asked for one.
    b.node.request_snapshot().unwrap();
    a.receive(&b.output());
    let snapshot = a.output();
    a.node.report_snapshot(2, raft::SnapshotStatus::Failure);
    let logger = slog::Logger::root(slog::Discard, slog::o!());
    b.node = raft::RawNode::new(&raft::Config::new(2), b.node.store().clone(), &logger).unwrap();
    a.node.ping();
    cluster::exchange(&mut [&mut a, &mut b]);

    // Only a and b have entry 2, and b does not learn that it is committed.
    a.propose("x=1");
    b.receive(&a.output());
    a.receive(&b.output());
    a.output();

    // b asks for a snapshot of entry 2, and takes the old one for the answer.
    b.node.request_snapshot().unwrap();
    b.receive(&snapshot);
    b.output();

    b.node.campaign().unwrap();
    cluster::exchange(&mut [&mut b, &mut c]);
    b.propose("x=2");
    cluster::exchange(&mut [&mut b, &mut c]);
    let verdict = if b.applied.starts_with(&a.applied) { "they agree" } else { "reproduced" };
    println!("{verdict}: the first leader applied {:?}, and the second {:?}", a.applied, b.applied);
}
