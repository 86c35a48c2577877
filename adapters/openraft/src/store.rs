//! The library's log storage and state machine. They share one record log, so their writes become
//! durable in the order of the library's calls. Snapshots are durable, and the state machine is not.
use crate::{decode, encode, Entry, LogId, Types, Vote};
use openraft::storage::{LogFlushed, RaftLogStorage, RaftStateMachine};
use openraft::{EntryPayload, LogState, RaftLogReader, RaftSnapshotBuilder, Snapshot};
use raftsim::{task, task::SharedLog, Host, NodeSet};
use serde::{Deserialize, Serialize};
use std::{cell::RefCell, collections::BTreeMap, future::Future, io::Cursor, ops::RangeBounds, rc::Rc};

type Result<T> = std::result::Result<T, openraft::StorageError<u32>>;
type Meta = openraft::SnapshotMeta<u32, ()>;
type Applied = (Option<LogId>, openraft::StoredMembership<u32, ()>);

#[derive(Serialize, Deserialize)]
enum Record {
    Vote(Vote),
    Commit(Option<LogId>),
    Append(Vec<Entry>),
    Truncate(u64),
    Purge(LogId),
    Snapshot(Meta, Vec<u8>),
}

#[derive(Default)]
pub struct State {
    pub vote: Vote,
    /// The candidate of this term. `vote` forgets it when another node becomes the leader.
    pub candidate: Option<u32>,
    pub commit: Option<LogId>,
    pub log: BTreeMap<u64, Entry>,
    pub purged: Option<LogId>,
    pub snapshot: Option<(Meta, Vec<u8>)>,
    // The other fields are not stored.
    applied: Applied,
    /// The library also stores a candidate that it has only heard of, so that is not yet a vote.
    pub is_vote_unsent: bool,
}

impl State {
    pub fn last(&self) -> Option<LogId> {
        self.log.values().next_back().map(|entry| entry.log_id).or(self.purged)
    }

    fn update(&mut self, record: Record) {
        match record {
            Record::Vote(vote) => {
                if vote.leader_id.term > self.vote.leader_id.term {
                    self.candidate = vote.leader_id.voted_for.filter(|_| !vote.committed);
                }
                self.vote = vote;
            }
            Record::Commit(id) => self.commit = id,
            Record::Append(new) => self.log.extend(new.into_iter().map(|e| (e.log_id.index, e))),
            Record::Truncate(index) => drop(self.log.split_off(&index)),
            Record::Purge(id) => (self.log, self.purged) = (self.log.split_off(&(id.index + 1)), Some(id)),
            Record::Snapshot(meta, data) => self.snapshot = Some((meta, data)),
        }
    }
}

#[derive(Clone)]
pub struct Store {
    pub host: Host,
    pub state: Rc<RefCell<State>>,
    disk: SharedLog,
}

impl Store {
    /// Each of the first voters begins with the entry that `Raft::initialize` would write.
    pub fn open(host: &Host, id: u32, voters: NodeSet) -> Self {
        let (disk, records) = SharedLog::open(host, "wal").expect("open");
        let store = Self { host: host.clone(), state: Rc::default(), disk };
        if voters.contains(id) {
            let first = openraft::Membership::new(vec![voters.iter().collect()], None);
            let entry = Entry { log_id: LogId::default(), payload: EntryPayload::Membership(first) };
            store.state.borrow_mut().log.insert(0, entry);
        }
        records.iter().for_each(|record| store.state.borrow_mut().update(decode(record)));
        let snapshot = store.state.borrow().snapshot.clone();
        snapshot.inspect(|(meta, data)| store.restore(meta, data));
        store
    }

    fn restore(&self, meta: &Meta, data: &[u8]) {
        self.state.borrow_mut().applied = (meta.last_log_id, meta.last_membership.clone());
        self.host.restore(meta.last_log_id.map_or(0, |id| id.index), data);
    }

    /// The record takes effect at once, and the result waits until it is durable.
    fn save(&self, record: Record) -> impl Future<Output = Result<()>> {
        let sync = self.disk.append(&encode(&record));
        self.state.borrow_mut().update(record);
        async { sync.await.map(Ok).expect("sync") }
    }
}

impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> Result<Vec<Entry>> {
        Ok(self.state.borrow().log.range(range).map(|(_, entry)| entry.clone()).collect())
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Self;

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }
    async fn get_log_state(&mut self) -> Result<LogState<Types>> {
        let state = self.state.borrow();
        Ok(LogState { last_purged_log_id: state.purged, last_log_id: state.last() })
    }
    async fn read_vote(&mut self) -> Result<Option<Vote>> {
        Ok(Some(self.state.borrow().vote))
    }
    async fn read_committed(&mut self) -> Result<Option<LogId>> {
        Ok(self.state.borrow().commit)
    }
    async fn save_vote(&mut self, vote: &Vote) -> Result<()> {
        let is_new = vote.leader_id.term > self.state.borrow().vote.leader_id.term;
        self.state.borrow_mut().is_vote_unsent |= is_new;
        self.save(Record::Vote(*vote)).await
    }
    async fn save_committed(&mut self, id: Option<LogId>) -> Result<()> {
        self.save(Record::Commit(id)).await
    }
    /// Entries enter the log once they are durable. A leader keeps its term across a restart, so it
    /// may replace an entry that it has lost, which the library has not sent to anyone by then.
    async fn append<I: IntoIterator<Item = Entry>>(&mut self, entries: I, flushed: LogFlushed<Types>) -> Result<()> {
        let record = Record::Append(Vec::from_iter(entries));
        flushed.log_io_completed(self.disk.append(&encode(&record)).await);
        self.state.borrow_mut().update(record);
        Ok(())
    }
    async fn truncate(&mut self, id: LogId) -> Result<()> {
        self.save(Record::Truncate(id.index)).await
    }
    async fn purge(&mut self, id: LogId) -> Result<()> {
        drop(self.save(Record::Purge(id))); // Nothing relies on a purge being durable.
        Ok(())
    }
}

impl RaftStateMachine<Types> for Store {
    type SnapshotBuilder = Self;

    async fn applied_state(&mut self) -> Result<Applied> {
        Ok(self.state.borrow().applied.clone())
    }
    async fn apply<I: IntoIterator<Item = Entry>>(&mut self, entries: I) -> Result<Vec<()>> {
        let applied = &mut self.state.borrow_mut().applied;
        let apply = |Entry { log_id, payload }| {
            applied.0 = Some(log_id);
            match payload {
                EntryPayload::Blank => {}
                EntryPayload::Normal(command) => self.host.apply(log_id.index, &command),
                EntryPayload::Membership(m) => applied.1 = openraft::StoredMembership::new(applied.0, m),
            }
        };
        Ok(entries.into_iter().map(apply).collect())
    }
    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }
    async fn begin_receiving_snapshot(&mut self) -> Result<Box<Cursor<Vec<u8>>>> {
        Ok(Box::default())
    }
    async fn install_snapshot(&mut self, meta: &Meta, data: Box<Cursor<Vec<u8>>>) -> Result<()> {
        self.restore(meta, data.get_ref());
        self.save(Record::Snapshot(meta.clone(), data.into_inner())).await
    }
    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot<Types>>> {
        let snapshot = self.state.borrow().snapshot.clone();
        Ok(snapshot.map(|(meta, data)| Snapshot { meta, snapshot: Box::new(Cursor::new(data)) }))
    }
}

impl RaftSnapshotBuilder<Types> for Store {
    async fn build_snapshot(&mut self) -> Result<Snapshot<Types>> {
        let (last_log_id, last_membership) = self.applied_state().await?;
        let snapshot_id = task::random("snapshot id").to_string();
        let (meta, data) = (Meta { last_log_id, last_membership, snapshot_id }, self.host.snapshot());
        if last_log_id.is_some() {
            self.save(Record::Snapshot(meta.clone(), data.clone())).await?;
        }
        Ok(Snapshot { meta, snapshot: Box::new(Cursor::new(data)) })
    }
}
