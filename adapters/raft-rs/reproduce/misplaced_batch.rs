//! With `batch_append`, a leader commits an entry that no other node has.
//!
//! `is_continuous_ents` lets any entries join an empty request, whatever its index. The follower
//! acknowledges that index plus the number of entries. This has not been reported upstream. Run it
//! with `cargo run --example misplaced_batch`; it uses only raft-rs.
mod cluster;

fn main() {
    let [mut a, mut b, mut c] = cluster::start(|config| config.batch_append = true);

    // Entry 2 is late, so b rejects the empty request that follows a heartbeat.
    a.propose("x=1");
    let late = a.output();
    a.node.ping();
    b.receive(&a.output());
    a.receive(&b.output());
    let empty = a.output();
    a.node.ping();
    b.receive(&a.output());
    b.receive(&empty);
    b.receive(&late);

    // The heartbeat reply queues an empty request after entry 2, and the rejection adds entry 2 to
    // it. b therefore acknowledges entry 3, which it never gets.
    a.receive(&b.output());
    b.receive(&a.output());
    a.propose("x=2");
    a.output();
    a.receive(&b.output());
    a.output();

    b.node.campaign().unwrap();
    cluster::exchange(&mut [&mut b, &mut c]);
    b.propose("x=3");
    cluster::exchange(&mut [&mut b, &mut c]);
    let verdict = if b.applied.starts_with(&a.applied) { "they agree" } else { "reproduced" };
    println!("{verdict}: the first leader applied {:?}, and the second {:?}", a.applied, b.applied);
}
