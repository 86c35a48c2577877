//! The library's log storage. It shares one record log with the state machine of machine.rs, so their
//! writes become durable in the order of the library's calls.
use crate::version::{self, Applied, LogId, Meta, Types, Vote};
use crate::{Entry, decode, encode, options::Options};
#[cfg(feature = "v0-10")]
use openraft::storage::IOFlushed;
#[cfg(feature = "v0-9")]
use openraft::storage::LogFlushed as IOFlushed;
use openraft::{EntryPayload, LogState, RaftLogReader, storage::RaftLogStorage};
use raftsim::{Host, NodeSet, task, task::SharedLog};
use serde::{Deserialize, Serialize};
use std::{cell::RefCell, collections::BTreeMap, future::Future, ops::RangeBounds, rc::Rc, time::Duration};

pub type Result<T> = std::result::Result<T, version::StoreError>;

#[derive(Serialize, Deserialize)]
pub enum Record {
    Vote(Vote),
    Commit(Option<LogId>),
    Append(Vec<Entry>),
    Truncate(u64),
    Purge(LogId),
    Snapshot(Meta, Vec<u8>),
    Apply(Vec<Entry>),
}

#[derive(Default)]
pub struct State {
    pub saved_vote: Option<Vote>,
    /// The candidate of this term. The vote forgets it when another node becomes the leader.
    pub candidate: Option<u32>,
    pub commit: Option<LogId>,
    pub log: BTreeMap<u64, Entry>,
    pub purged: Option<LogId>,
    pub snapshot: Option<(Meta, Vec<u8>)>,
    // The other fields are not stored.
    pub applied: Applied,
    pub applied_at: task::Instant,
    /// `Raft::new` has returned. Until then no call may wait, because a start is a single event.
    pub is_running: bool,
    /// With `late-purge`: a purge that is written only after the snapshot that covers it.
    pub unwritten_purge: Option<LogId>,
    /// The library also stores a candidate that it has only heard of, so that is not yet a vote.
    pub is_vote_unsent: bool,
}

impl State {
    pub fn vote(&self) -> Vote {
        self.saved_vote.unwrap_or_else(|| Vote::new(0, 0))
    }

    pub fn last(&self) -> Option<LogId> {
        self.log.values().next_back().map(|entry| entry.log_id).or(self.purged)
    }

    /// Returns the last entry of an installed snapshot whose purge is still to come, if the log lacks that entry.
    pub fn replacing_snapshot(&self) -> Option<LogId> {
        self.applied.0.filter(|id| Some(*id) > self.purged && !self.has(id))
    }

    pub fn has(&self, id: &LogId) -> bool {
        self.log.get(&id.index).is_some_and(|entry| entry.log_id == *id)
    }

    fn entries(&self, range: impl RangeBounds<u64>) -> Vec<Entry> {
        self.log.range(range).map(|(_, entry)| entry.clone()).collect()
    }

    pub fn snapshot_id(&self) -> Option<LogId> {
        self.snapshot.as_ref().and_then(|(meta, _)| meta.last_log_id)
    }

    pub fn update(&mut self, record: Record) {
        match record {
            Record::Vote(vote) => {
                if vote.leader_id.term > self.vote().leader_id.term {
                    self.candidate = version::candidate(vote).filter(|_| !vote.committed);
                }
                self.saved_vote = Some(vote);
            }
            Record::Commit(id) => self.commit = id,
            Record::Append(new) => self.log.extend(new.into_iter().map(|e| (e.log_id.index, e))),
            Record::Truncate(index) => drop(self.log.split_off(&index)),
            Record::Purge(id) => (self.log, self.purged) = (self.log.split_off(&(id.index + 1)), Some(id)),
            Record::Snapshot(meta, data) => self.snapshot = Some((meta, data)),
            Record::Apply(_) => {}
        }
    }
}

#[derive(Clone)]
pub struct Store {
    pub host: Host,
    pub options: Options,
    pub state: Rc<RefCell<State>>,
    disk: SharedLog,
}

impl Store {
    /// Unless it calls `Raft::initialize`, each of the first voters begins with the entry that this would write.
    pub fn open(host: &Host, options: Options, id: u32, voters: NodeSet) -> Self {
        let (disk, records) = SharedLog::open(host, "wal").expect("open");
        let (mut state, mut applied) = (State::default(), vec![]);
        if voters.contains(id) && !options.initialize {
            let first = BTreeMap::from_iter(voters.iter().map(|id| (id, ()))).into();
            state.log.insert(0, Entry { log_id: version::first_id(), payload: EntryPayload::Membership(first) });
        }
        for record in records {
            match decode(&record) {
                Record::Apply(entries) => applied.extend(entries),
                record => state.update(record),
            }
        }
        // A durable state machine starts without a snapshot, and the library builds one if it needs it.
        let snapshot = if options.durable_machine { state.snapshot.take() } else { state.snapshot.clone() };
        let store = Self { host: host.clone(), options, state: Rc::new(state.into()), disk };
        snapshot.inspect(|(meta, data)| store.restore(meta, data));
        let restored = store.state.borrow().applied.0;
        applied.into_iter().filter(|entry| Some(entry.log_id) > restored).for_each(|entry| store.execute(entry));
        store
    }

    pub async fn delay(&self, duration: Duration) {
        if self.state.borrow().is_running {
            task::sleep(duration).await;
        }
    }

    /// The record takes effect at once, and the result waits until it is durable.
    pub fn save(&self, record: Record) -> impl Future<Output = Result<()>> + use<> {
        let sync = self.disk.append(&encode(&record));
        self.state.borrow_mut().update(record);
        async { sync.await.map(Ok).expect("sync") }
    }
}

#[cfg(feature = "v0-9")]
impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> Result<Vec<Entry>> {
        Ok(self.state.borrow().entries(range))
    }
}

/// The reader of a task of the library. The log may change while it waits.
pub struct Reader(Store);

impl RaftLogReader<Types> for Reader {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> Result<Vec<Entry>> {
        self.0.delay(self.0.options.read_delay).await;
        Ok(self.0.state.borrow().entries(range))
    }
    #[cfg(feature = "v0-10")]
    async fn read_vote(&mut self) -> Result<Option<Vote>> {
        Ok(self.0.state.borrow().saved_vote)
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Reader;

    async fn get_log_reader(&mut self) -> Reader {
        Reader(self.clone())
    }
    async fn get_log_state(&mut self) -> Result<LogState<Types>> {
        let state = self.state.borrow();
        Ok(LogState { last_purged_log_id: state.purged, last_log_id: state.last() })
    }
    #[cfg(feature = "v0-9")]
    async fn read_vote(&mut self) -> Result<Option<Vote>> {
        Ok(self.state.borrow().saved_vote)
    }
    async fn read_committed(&mut self) -> Result<Option<LogId>> {
        Ok(self.state.borrow().commit)
    }
    async fn save_vote(&mut self, vote: &Vote) -> Result<()> {
        let is_new = vote.leader_id.term > self.state.borrow().vote().leader_id.term;
        self.state.borrow_mut().is_vote_unsent |= is_new;
        self.save(Record::Vote(*vote)).await
    }
    async fn save_committed(&mut self, id: Option<LogId>) -> Result<()> {
        if self.options.unsaved_commit {
            self.state.borrow_mut().commit = id; // Only the status uses it.
            return Ok(());
        }
        self.save(Record::Commit(id)).await
    }
    async fn append<I: IntoIterator<Item = Entry>>(&mut self, entries: I, flushed: IOFlushed<Types>) -> Result<()> {
        let record = Record::Append(Vec::from_iter(entries));
        let sync = self.disk.append(&encode(&record));
        #[cfg(feature = "v0-10")]
        let flush = async { flushed.io_completed(sync.await) };
        #[cfg(feature = "v0-9")]
        let flush = async { flushed.log_io_completed(sync.await) };
        if self.options.async_append {
            task::spawn(flush);
        } else {
            flush.await;
        }
        self.state.borrow_mut().update(record);
        Ok(())
    }
    #[cfg(feature = "v0-10")]
    async fn truncate_after(&mut self, kept: Option<LogId>) -> Result<()> {
        self.save(Record::Truncate(kept.map_or(0, |id| id.index + 1))).await
    }
    #[cfg(feature = "v0-9")]
    async fn truncate(&mut self, id: LogId) -> Result<()> {
        self.save(Record::Truncate(id.index)).await
    }
    async fn purge(&mut self, id: LogId) -> Result<()> {
        if self.options.late_purge && Some(id) > self.state.borrow().applied.0 {
            let mut state = self.state.borrow_mut();
            state.update(Record::Purge(id));
            state.unwritten_purge = Some(id);
        } else {
            drop(self.save(Record::Purge(id))); // Nothing relies on a purge being durable.
        }
        Ok(())
    }
}
