//! A node that has voted for node 1 in term 1, and has committed entry 0. Its store and its network have only what the programs need.
use openraft::error::{Fatal, InstallSnapshotError, RPCError, RaftError};
use openraft::{CommittedLeaderId, Config, Entry, LogId, RaftNetwork, RaftNetworkFactory, StoredMembership, Vote};
use openraft::{network::RPCOption, raft::*, storage::*};
use std::{cell::RefCell, future::Future, future::pending, io::Cursor, ops::RangeBounds, rc::Rc, time::Duration};

openraft::declare_raft_types!(pub Types: R = (), Node = ());
type Stored<T> = Result<T, openraft::StorageError<u64>>;
type Reply<T, E = openraft::error::Infallible> = Result<T, RPCError<u64, (), RaftError<u64, E>>>;
type Data = Box<Cursor<Vec<u8>>>;

#[derive(Default)]
pub struct Disk {
    pub log: Vec<Entry<Types>>,
    pub purged: Option<LogId<u64>>,
    pub snapshot: Vec<u8>,
    pub applied: Vec<LogId<u64>>,
    /// The write of a snapshot does not end.
    pub is_slow: bool,
    pub read_delay: Duration,
    /// The requests that node 3 has accepted. No other peer replies.
    pub sent: Vec<AppendEntriesRequest<Types>>,
}

#[derive(Clone)]
pub struct Store(pub Rc<RefCell<Disk>>);

struct Network(u64, Store);

impl Store {
    pub fn new(log: Vec<Entry<Types>>) -> Self {
        Self(Rc::new(Disk { log, ..Default::default() }.into()))
    }
}

pub fn run(main: impl Future<Output = ()>) {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap();
    tokio::task::LocalSet::new().block_on(&runtime, main);
}

pub async fn start(id: u64, store: &Store) -> Result<Raft<Types>, Fatal<u64>> {
    Raft::new(id, Config::default().into(), Network(0, store.clone()), store.clone(), store.clone()).await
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
            pending::<()>().await;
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
    async fn apply<I: IntoIterator<Item = Entry<Types>>>(&mut self, entries: I) -> Stored<Vec<()>> {
        Ok(entries.into_iter().map(|entry| self.0.borrow_mut().applied.push(entry.log_id)).collect())
    }
    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }
}

impl RaftSnapshotBuilder<Types> for Store {
    async fn build_snapshot(&mut self) -> Stored<Snapshot<Types>> {
        let meta = SnapshotMeta { last_log_id: self.0.borrow().applied.last().copied(), ..Default::default() };
        Ok(Snapshot { meta, snapshot: Data::default() })
    }
}

impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> Stored<Vec<Entry<Types>>> {
        let delay = self.0.borrow().read_delay;
        tokio::time::sleep(delay).await;
        Ok(self.0.borrow().log.iter().filter(|entry| range.contains(&entry.log_id.index)).cloned().collect())
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Self;

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }
    async fn get_log_state(&mut self) -> Stored<LogState<Types>> {
        let Disk { log, purged, .. } = &*self.0.borrow();
        Ok(LogState { last_purged_log_id: *purged, last_log_id: log.last().map(|entry| entry.log_id).or(*purged) })
    }
    async fn read_vote(&mut self) -> Stored<Option<Vote<u64>>> {
        Ok(Some(Vote::new_committed(1, 1)))
    }
    async fn read_committed(&mut self) -> Stored<Option<LogId<u64>>> {
        Ok(Some(LogId::default()))
    }
    async fn purge(&mut self, id: LogId<u64>) -> Stored<()> {
        self.0.borrow_mut().log.retain(|entry| entry.log_id.index > id.index);
        self.0.borrow_mut().purged = Some(id);
        Ok(())
    }
    async fn save_vote(&mut self, _: &Vote<u64>) -> Stored<()> {
        Ok(())
    }
    async fn append<I: IntoIterator<Item = Entry<Types>>>(&mut self, new: I, flushed: LogFlushed<Types>) -> Stored<()> {
        self.0.borrow_mut().log.extend(new);
        flushed.log_io_completed(Ok(()));
        Ok(())
    }
    async fn truncate(&mut self, id: LogId<u64>) -> Stored<()> {
        self.0.borrow_mut().log.retain(|entry| entry.log_id.index < id.index);
        Ok(())
    }
}

impl RaftNetworkFactory<Types> for Network {
    type Network = Self;

    async fn new_client(&mut self, target: u64, _: &()) -> Self {
        Network(target, self.1.clone())
    }
}

impl RaftNetwork<Types> for Network {
    async fn vote(&mut self, _: VoteRequest<u64>, _: RPCOption) -> Reply<VoteResponse<u64>> {
        pending().await
    }
    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Reply<AppendEntriesResponse<u64>> {
        if self.0 != 3 {
            return pending().await;
        }
        self.1.0.borrow_mut().sent.push(request);
        Ok(AppendEntriesResponse::Success)
    }
    async fn install_snapshot(
        &mut self,
        _: InstallSnapshotRequest<Types>,
        _: RPCOption,
    ) -> Reply<InstallSnapshotResponse<u64>, InstallSnapshotError> {
        unreachable!()
    }
}
