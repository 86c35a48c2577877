//! Three voters with synchronous writes, for the programs that control each message.
use raft::{prelude::*, storage::MemStorage};

pub struct Server {
    pub node: RawNode<MemStorage>,
    pub applied: Vec<String>,
    pub reads: Vec<ReadState>,
}

/// Returns the servers with the ids 1 to 3, of which the first leads.
pub fn start(configure: impl Fn(&mut Config)) -> [Server; 3] {
    let [mut a, mut b, mut c] = [1, 2, 3].map(|id| {
        let mut config = Config::new(id);
        configure(&mut config);
        let store = MemStorage::new_with_conf_state(([1, 2, 3], []));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let node = RawNode::new(&config, store, &logger).unwrap();
        Server { node, applied: vec![], reads: vec![] }
    });
    a.node.campaign().unwrap();
    exchange(&mut [&mut a, &mut b, &mut c]);
    [a, b, c]
}

/// Delivers the messages between these servers until there are no more. All others are lost.
pub fn exchange(servers: &mut [&mut Server]) {
    loop {
        let messages = Vec::from_iter(servers.iter_mut().flat_map(|server| server.output()));
        if messages.is_empty() {
            return;
        }
        servers.iter_mut().for_each(|server| server.receive(&messages));
    }
}

impl Server {
    pub fn propose(&mut self, command: &str) {
        self.node.propose(vec![], command.into()).unwrap();
    }

    /// Steps those of the messages that are addressed to this server.
    pub fn receive(&mut self, messages: &[Message]) {
        let id = self.node.raft.id;
        for message in messages.iter().filter(|message| message.to == id) {
            self.node.step(message.clone()).unwrap();
        }
    }

    /// Handles each `Ready`, and returns the messages to send.
    pub fn output(&mut self) -> Vec<Message> {
        let mut messages = vec![];
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            if !ready.snapshot().is_empty() {
                self.node.store().wl().apply_snapshot(ready.snapshot().clone()).unwrap();
            }
            self.node.store().wl().append(ready.entries()).unwrap();
            messages.extend(ready.take_messages());
            messages.extend(ready.take_persisted_messages());
            self.reads.extend(ready.take_read_states());
            self.apply(ready.committed_entries());
            let mut light = self.node.advance(ready);
            self.node.store().wl().set_hardstate(self.node.raft.hard_state());
            messages.extend(light.take_messages());
            self.apply(light.committed_entries());
            self.node.advance_apply();
        }
        messages
    }

    fn apply(&mut self, entries: &[Entry]) {
        let commands = entries.iter().filter(|entry| !entry.data.is_empty());
        self.applied.extend(commands.map(|entry| String::from_utf8_lossy(&entry.data).into()));
    }
}
