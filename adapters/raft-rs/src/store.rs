//! The library's `Storage`: a log in memory, and a record log with one record for each `Ready`.
use protobuf::Message as _;
use raft::prelude::*;
use raft::{GetEntriesContext, StorageError};
use raftsim::{Host, NodeSet, RecordLog};

pub struct Store {
    host: Host,
    pub disk: RecordLog,
    hard: HardState,
    snapshot: Snapshot,
    entries: Vec<Entry>, // Those after the snapshot.
    pub applied: u64,
    pub conf: ConfState, // As of the entry `applied`.
}

impl Store {
    /// A node that joins later knows the first voters too, because the log holds only differences.
    pub fn open(host: &Host, voters: NodeSet) -> Self {
        let (disk, records) = RecordLog::open(host, "wal").expect("open");
        let conf = ConfState::from((voters.iter().map(u64::from), []));
        let (hard, mut snapshot, entries) = <(_, Snapshot, _)>::default();
        snapshot.mut_metadata().set_conf_state(conf.clone());
        let mut store =
            Self { host: host.clone(), disk, hard, snapshot, entries, applied: 0, conf };
        for record in records {
            store.remember(Message::parse_from_bytes(&record).expect("a valid record"));
        }
        store
    }

    pub fn base(&self) -> &SnapshotMetadata {
        self.snapshot.get_metadata()
    }

    pub fn entry(&self, index: u64) -> &Entry {
        &self.entries[(index - self.base().index - 1) as usize]
    }

    /// Writes without a sync. The commit index is written before its entries are applied, as the
    /// library asks.
    pub fn save(&mut self, ready: &Ready) {
        if ready.must_sync() || ready.hs().is_some() {
            let record =
                record(ready.hs().unwrap_or(&self.hard), ready.snapshot(), ready.entries());
            self.disk.append(&record.write_to_bytes().expect("encode")).expect("write");
            self.remember(record);
        }
    }

    fn remember(&mut self, mut record: Message) {
        (self.hard.term, self.hard.vote, self.hard.commit) =
            (record.term, record.from, record.commit);
        if !record.get_snapshot().is_empty() {
            self.snapshot = record.take_snapshot();
            self.entries.clear();
            (self.applied, self.conf) = (self.base().index, self.base().get_conf_state().clone());
            self.host.restore(self.applied, &self.snapshot.data);
        }
        if let Some(first) = record.entries.first() {
            self.entries.truncate((first.index - self.base().index - 1) as usize);
            self.entries.extend(record.entries);
        }
    }

    /// Replaces the applied entries by a snapshot.
    pub fn compact(&mut self) {
        let count = (self.applied - self.base().index) as usize;
        if count > 0 {
            self.snapshot = self.snapshot(0, 0).expect("a snapshot");
            self.entries.drain(..count);
            let record = record(&self.hard, &self.snapshot, &self.entries);
            self.disk.rewrite([record.write_to_bytes().expect("encode")]).expect("rewrite");
        }
    }
}

/// A record makes the parts of a `Ready` atomic. It uses a `Message` only as a container.
fn record(hard: &HardState, snapshot: &Snapshot, entries: &[Entry]) -> Message {
    let (snapshot, entries) = (Some(snapshot.clone()).into(), entries.into());
    let (term, from, commit) = (hard.term, hard.vote, hard.commit);
    Message { term, from, commit, snapshot, entries, ..Default::default() }
}

impl Storage for Store {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.hard.clone(), self.conf.clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        size_max: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if low <= self.base().index {
            return Err(StorageError::Compacted.into());
        }
        let mut entries = (low..high).map(|index| self.entry(index).clone()).collect();
        raft::util::limit_size(&mut entries, size_max.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        match index.checked_sub(self.base().index) {
            None => Err(StorageError::Compacted.into()),
            Some(0) => Ok(self.base().term),
            Some(_) if index > self.last_index()? => Err(StorageError::Unavailable.into()),
            Some(_) => Ok(self.entry(index).term),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.base().index + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.base().index + self.entries.len() as u64)
    }

    /// Returns the present state, because a node refuses a snapshot whose configuration lacks it.
    fn snapshot(&self, _: u64, _: u64) -> raft::Result<Snapshot> {
        let mut snapshot = Snapshot { data: self.host.snapshot().into(), ..Default::default() };
        let at = snapshot.mut_metadata();
        (at.index, at.term) = (self.applied, self.term(self.applied)?);
        at.set_conf_state(self.conf.clone());
        Ok(snapshot)
    }
}
