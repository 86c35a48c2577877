//! With `LeaseBased`, a deposed leader serves a stale read, although all clocks agree.
//!
//! A leader serves reads until check-quorum deposes it, up to two election timeouts after the last
//! reply. Its followers wait for only one. Run it with `cargo run --example long_lease`; it uses
//! only raft-rs.
mod cluster;

const ELECTION_TICKS: usize = 10;

fn main() {
    let [mut a, mut b, mut c] = cluster::start(|config| {
        config.read_only_option = raft::ReadOnlyOption::LeaseBased;
        config.check_quorum = true;
        config.election_tick = ELECTION_TICKS;
    });
    // Both timeouts lie within the range from which the library draws them.
    b.node.raft.set_randomized_election_timeout(ELECTION_TICKS);
    c.node.raft.set_randomized_election_timeout(ELECTION_TICKS + 5);

    // a is cut off. Its first look for a quorum counts the replies from before that.
    for _ in 0..ELECTION_TICKS {
        for server in [&mut a, &mut b, &mut c] {
            server.node.tick();
        }
        cluster::exchange(&mut [&mut b, &mut c]);
    }
    b.propose("x=1");
    cluster::exchange(&mut [&mut b, &mut c]);

    a.node.read_index("read".into());
    a.output();
    let commit = b.node.raft.raft_log.committed;
    match a.reads.first().filter(|read| read.index < commit) {
        Some(read) => println!("reproduced: a read at index {}, after {commit}", read.index),
        None => println!("no stale read"),
    }
}
