//! A follower with one committed entry. Its store and its network have only what the programs need.
use openraft::error::{Fatal, InstallSnapshotError, RPCError, RaftError};
use openraft::{network::RPCOption, raft::*, storage::*};
use openraft::{CommittedLeaderId, Config, Entry, LogId, RaftNetwork, RaftNetworkFactory, StoredMembership, Vote};
use std::{cell::RefCell, future::Future, io::Cursor, rc::Rc};

openraft::declare_raft_types!(pub Types: R = (), Node = ());
type Stored<T> = Result<T, openraft::StorageError<u64>>;
type Reply<T, E = openraft::error::Infallible> = Result<T, RPCError<u64, (), RaftError<u64, E>>>;
type Data = Box<Cursor<Vec<u8>>>;

#[derive(Default)]
pub struct Disk {
    pub purged: Option<LogId<u64>>,
    pub snapshot: Vec<u8>,
    /// The write of a snapshot does not end.
    pub is_slow: bool,
}

#[derive(Clone, Default)]
pub struct Store(pub Rc<RefCell<Disk>>);

struct Network;

pub fn run(main: impl Future<Output = ()>) {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap();
    tokio::task::LocalSet::new().block_on(&runtime, main);
}

pub async fn start(store: &Store) -> Result<Raft<Types>, Fatal<u64>> {
    Raft::new(2, Config::default().into(), Network, store.clone(), store.clone()).await
}

/// Returns a chunk of the leader's snapshot of entry 5.
pub fn chunk(offset: usize, data: &[u8], done: bool) -> InstallSnapshotRequest<Types> {
    let last_log_id = Some(LogId::new(CommittedLeaderId::new(1, 1), 5));
    let meta = SnapshotMeta { last_log_id, last_membership: Default::default(), snapshot_id: "a".into() };
    InstallSnapshotRequest { vote: Vote::new_committed(1, 1), meta, offset: offset as u64, data: data.into(), done }
}

impl RaftStateMachine<Types> for Store {
    type SnapshotBuilder = Self;

    async fn install_snapshot(&mut self, _: &SnapshotMeta<u64, ()>, data: Data) -> Stored<()> {
        if self.0.borrow().is_slow {
            std::future::pending::<()>().await;
        }
        self.0.borrow_mut().snapshot = data.into_inner();
        Ok(())
    }
    async fn begin_receiving_snapshot(&mut self) -> Stored<Data> {
        Ok(Data::default())
    }
    async fn applied_state(&mut self) -> Stored<(Option<LogId<u64>>, StoredMembership<u64, ()>)> {
        Ok(Default::default())
    }
    async fn get_current_snapshot(&mut self) -> Stored<Option<Snapshot<Types>>> {
        Ok(None)
    }
    async fn apply<I>(&mut self, _: I) -> Stored<Vec<()>> {
        Ok(vec![()])
    }
    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }
}

impl RaftSnapshotBuilder<Types> for Store {
    async fn build_snapshot(&mut self) -> Stored<Snapshot<Types>> {
        unreachable!()
    }
}

impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R>(&mut self, _: R) -> Stored<Vec<Entry<Types>>> {
        Ok(Vec::from_iter(self.0.borrow().purged.is_none().then(Entry::default)))
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Self;

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }
    async fn get_log_state(&mut self) -> Stored<LogState<Types>> {
        let last_purged_log_id = self.0.borrow().purged;
        Ok(LogState { last_purged_log_id, last_log_id: Some(last_purged_log_id.unwrap_or_default()) })
    }
    async fn read_vote(&mut self) -> Stored<Option<Vote<u64>>> {
        Ok(Some(Vote::new_committed(1, 1)))
    }
    async fn read_committed(&mut self) -> Stored<Option<LogId<u64>>> {
        Ok(Some(LogId::default()))
    }
    async fn purge(&mut self, id: LogId<u64>) -> Stored<()> {
        self.0.borrow_mut().purged = Some(id);
        Ok(())
    }
    async fn save_vote(&mut self, _: &Vote<u64>) -> Stored<()> {
        unreachable!()
    }
    async fn append<I>(&mut self, _: I, _: LogFlushed<Types>) -> Stored<()> {
        unreachable!()
    }
    async fn truncate(&mut self, _: LogId<u64>) -> Stored<()> {
        unreachable!()
    }
}

impl RaftNetworkFactory<Types> for Network {
    type Network = Self;

    async fn new_client(&mut self, _: u64, _: &()) -> Self {
        Network
    }
}

impl RaftNetwork<Types> for Network {
    async fn vote(&mut self, _: VoteRequest<u64>, _: RPCOption) -> Reply<VoteResponse<u64>> {
        unreachable!()
    }
    async fn append_entries(
        &mut self,
        _: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Reply<AppendEntriesResponse<u64>> {
        unreachable!()
    }
    async fn install_snapshot(
        &mut self,
        _: InstallSnapshotRequest<Types>,
        _: RPCOption,
    ) -> Reply<InstallSnapshotResponse<u64>, InstallSnapshotError> {
        unreachable!()
    }
}
