//! A deposed leader serves a stale read after a forwarded ReadIndex request arrives twice.
//!
//! The leader matches heartbeat responses to reads by the request's context. The duplicate is queued
//! behind a later read, so an old response with its context releases both. This has not been
//! reported upstream. Run it with `cargo run --example stale_read`; it uses only raft-rs.
use raft::{prelude::*, storage::MemStorage};

struct Cluster {
    nodes: Vec<RawNode<MemStorage>>,
    network: Vec<Message>,
    reads: Vec<ReadState>,
}

impl Cluster {
    fn node(&mut self, id: u64) -> &mut RawNode<MemStorage> {
        &mut self.nodes[id as usize - 1]
    }

    fn handle_readys(&mut self) {
        for node in &mut self.nodes {
            while node.has_ready() {
                let mut ready = node.ready();
                node.store().wl().append(ready.entries()).unwrap();
                self.reads.extend(ready.take_read_states());
                self.network.extend(ready.take_messages());
                self.network.extend(ready.take_persisted_messages());
                self.network.extend(node.advance(ready).take_messages());
                node.advance_apply();
            }
        }
    }

    fn take(&mut self, from: u64, to: u64) -> Message {
        self.handle_readys();
        let at = self.network.iter().position(|m| (m.from, m.to) == (from, to));
        self.network.remove(at.unwrap())
    }

    fn deliver(&mut self, message: Message) {
        self.node(message.to).step(message).unwrap();
        self.handle_readys();
    }

    /// Delivers the messages among these nodes, and drops the others.
    fn settle(&mut self, ids: &[u64]) {
        self.handle_readys();
        while !self.network.is_empty() {
            let message = self.network.remove(0);
            if ids.contains(&message.from) && ids.contains(&message.to) {
                self.deliver(message);
            }
        }
    }
}

fn main() {
    let logger = slog::Logger::root(slog::Discard, slog::o!());
    let store = || MemStorage::new_with_conf_state(([1, 2, 3], []));
    let nodes = (1..=3).map(|id| RawNode::new(&Config::new(id), store(), &logger).unwrap());
    let mut c = Cluster { nodes: nodes.collect(), network: vec![], reads: vec![] };
    c.node(1).campaign().unwrap();
    c.settle(&[1, 2, 3]);

    // Node 2 forwards a read. The network keeps a copy of it, and delays the response of node 3.
    c.node(2).read_index(b"first".to_vec());
    let request = c.take(2, 1);
    c.deliver(request.clone());
    let heartbeat = c.take(1, 3);
    c.deliver(heartbeat);
    let old_response = c.take(3, 1);
    c.settle(&[1, 2]);

    // Nodes 2 and 3 commit a write without node 1.
    c.node(2).campaign().unwrap();
    c.settle(&[2, 3]);
    c.node(2).propose(vec![], b"x=1".to_vec()).unwrap();
    c.settle(&[2, 3]);
    let written = c.node(2).raft.raft_log.committed;

    c.node(1).read_index(b"second".to_vec());
    c.deliver(request);
    c.deliver(old_response);
    match c.reads.iter().find(|read| read.request_ctx == b"second") {
        Some(read) if read.index < written => {
            println!("reproduced: a read after the write at {written} got index {}", read.index);
        }
        _ => println!("the second read was not served with a stale index"),
    }
}
