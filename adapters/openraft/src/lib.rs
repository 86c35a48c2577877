//! Connects openraft 0.9 to raftsim. Its tasks run on the executor of the SDK, and each request
//! and each incoming RPC is one more task that calls the library.
mod network;
mod report;
mod runtime;
mod store;

use openraft::ChangeMembers::{AddNodes, RemoveNodes, ReplaceAllVoters};
use raftsim::{task::Executor, Capability::*, Requirement::*, Variation::*};
use raftsim::{Declaration, Host, Members, Node, NodeId, NodeSet, Outcome, Role, Status};
use std::{io::Cursor, rc::Rc, sync::LazyLock, time::Duration};
use store::Store;

openraft::declare_raft_types!(
    pub Types: D = Vec<u8>, R = (), NodeId = u32, Node = (), AsyncRuntime = runtime::Runtime
);
type Raft = openraft::Raft<Types>;
type Entry = openraft::Entry<Types>;
type LogId = openraft::LogId<u32>;
type Vote = openraft::Vote<u32>;

const TASKS_MAX: usize = 200; // The library queues proposals without a limit.

fn encode(value: &impl serde::Serialize) -> Vec<u8> {
    bincode::serialize(value).expect("encode")
}

fn decode<T: serde::de::DeserializeOwned>(bytes: &[u8]) -> T {
    bincode::deserialize(bytes).expect("decode")
}

struct Server {
    tasks: Executor,
    raft: Raft,
    store: Store,
    changing: Rc<()>, // The task of a membership change holds a clone.
}

raftsim::export!(Server);

impl Node for Server {
    const DECLARATION: Declaration = Declaration {
        capabilities: &[Snapshots, Membership, Reads],
        requirements: &[FreshIds],
        variations: &[Tasks],
        // These follow from the default options. A follower waits for its leader's lease of 300 ms,
        // then for 150 to 300 ms, and then for a tick, which comes every 75 ms.
        heartbeat: Duration::from_millis(75),
        election_min: Duration::from_millis(150),
        election_max: Duration::from_millis(675),
        ..Declaration::level(3)
    };

    fn start(host: Host, config: &raftsim::Config) -> Self {
        static DEFAULTS: LazyLock<openraft::Config> = LazyLock::new(Default::default); // It is slow.
        let options = openraft::Config {
            max_payload_entries: config.batch_max.into(),
            snapshot_max_chunk_size: config.chunk_max.into(),
            max_in_snapshot_log_to_keep: config.seed % 2 * 3,
            // The checks follow 1,024 entries, and a leader may put off a purge until the next snapshot.
            snapshot_policy: openraft::SnapshotPolicy::LogsSinceLast(256),
            ..DEFAULTS.clone()
        };
        let (tasks, store) = (Executor::new(&host, config), Store::open(&host, config.id, config.voters));
        let raft = Raft::new(config.id, options.into(), network::Peer(0), store.clone(), store.clone());
        let raft = tasks.block_on(raft).unwrap_or_else(|error| panic!("cannot start: {error}"));
        Self { tasks, raft, store, changing: Rc::default() }
    }

    fn receive(&mut self, from: NodeId, packet: &[u8]) {
        self.tasks.receive(from, packet, |call| network::serve(self.raft.clone(), self.store.clone(), call));
        self.supervise();
    }

    fn timer(&mut self, _: u64) {
        self.tasks.run();
        self.supervise();
    }

    fn synced(&mut self, token: u64) {
        self.tasks.synced(token);
    }

    fn propose(&mut self, request: u64, command: &[u8]) {
        if self.tasks.task_count() > TASKS_MAX {
            return self.store.host.reply(request, refusal(&self.raft));
        }
        let (raft, store, command) = (self.raft.clone(), self.store.clone(), command.to_vec());
        self.tasks.start(async move {
            let outcome = match raft.client_write(command).await {
                Ok(_) => Outcome::Ok,
                // The library returns the same error if it has replicated and then deleted the entry.
                Err(_) if store.state.borrow().commands.contains(&request) => Outcome::Unknown,
                Err(_) => refusal(&raft),
            };
            store.host.reply(request, outcome);
        });
    }

    fn read(&mut self, request: u64) {
        let (raft, host) = (self.raft.clone(), self.store.host.clone());
        self.tasks.start(async move {
            let result = raft.ensure_linearizable().await;
            host.reply(request, result.map_or_else(|_| refusal(&raft), |_| Outcome::Ok));
        });
    }

    fn change(&mut self, request: u64, wanted: Members, _: bool) {
        if self.status().role != Role::Leader || Rc::strong_count(&self.changing) > 1 {
            return self.store.host.reply(request, refusal(&self.raft));
        }
        self.tasks.start(change(self.raft.clone(), wanted, self.changing.clone()));
    }

    fn compact(&mut self) {
        let raft = self.raft.clone();
        self.tasks.start(async move { raft.trigger().snapshot().await.expect("a running node") });
    }

    fn status(&self) -> Status {
        report::status(&self.raft, &self.store.state.borrow())
    }

    fn entry(&self, index: u64) -> raftsim::Entry {
        report::entry(&self.store.state.borrow().log[&index])
    }
}

impl Server {
    /// The library leaves it to the server to finish an interrupted membership change, and to stop a removed leader.
    fn supervise(&self) {
        if let Err(error) = &self.raft.metrics().borrow().running_state {
            panic!("fatal: {error}");
        }
        let Status { role, members: m, leader, commit, last, .. } = self.status();
        if role != Role::Leader {
            return;
        }
        if !m.outgoing.is_empty() && Rc::strong_count(&self.changing) == 1 {
            self.tasks.start(change(self.raft.clone(), m, self.changing.clone()));
        } else if !NodeSet(m.voters.0 | m.outgoing.0 | m.learners.0).contains(leader)
            && (commit + 1..=last).all(|index| self.entry(index).members.voters.is_empty())
        {
            self.store.host.exit();
        }
    }
}

fn refusal(raft: &Raft) -> Outcome {
    Outcome::Refused { leader: raft.metrics().borrow().current_leader.unwrap_or(0) }
}

/// Adds the new nodes as learners, changes the voters, and removes the other learners.
async fn change(raft: Raft, wanted: Members, _changing: Rc<()>) {
    let now = report::members(raft.metrics().borrow().membership_config.membership());
    let (old, new) = (now.voters.0 | now.outgoing.0 | now.learners.0, wanted.voters.0 | wanted.learners.0);
    let retains = (now.voters.0 | now.outgoing.0) & wanted.learners.0 != 0;
    let (added, removed) = (new & !old, if retains { old } else { now.learners.0 } & !new);
    for (is_needed, step) in [
        (added != 0, AddNodes(NodeSet(added).iter().map(|id| (id, ())).collect())),
        (wanted.voters != now.voters || !now.outgoing.is_empty(), ReplaceAllVoters(wanted.voters.iter().collect())),
        (removed != 0, RemoveNodes(NodeSet(removed).iter().collect())),
    ] {
        if is_needed && raft.change_membership(step, retains).await.is_err() {
            return;
        }
    }
}
