//! The library's `Storage`: a log in memory, and a record log with one or more records for each `Ready`.
use crate::{FETCH_TIMER, options::Options, report};
use protobuf::Message as _;
use raft::prelude::*;
use raft::{GetEntriesContext, StorageError};
use raftsim::{Host, NodeId, NodeSet, RecordLog};
use std::cell::{Cell, RefCell};
use std::io;
use std::os::unix::fs::FileExt;

/// With `fetch-delay-ms`, only this many of the last entries can be read at once.
const CACHED_ENTRIES: u64 = 2;

pub struct Store {
    host: Host,
    options: Options,
    pub disk: RecordLog,
    hard: HardState,
    pub snapshot: Snapshot,
    base: (u64, u64), // The index and term before the first entry; at most the snapshot's.
    entries: Vec<Entry>, // Those after `base`.
    pub applied: u64,
    pub conf: ConfState, // As of the entry `applied`.
    pub fetches: RefCell<Vec<GetEntriesContext>>,
    pub is_fetched: bool, // The library is repeating the reads of `fetches`.
    pub is_snapshot_wanted: Cell<bool>,
}

impl Store {
    /// A node that joins later knows the first voters too, because the log holds only differences.
    pub fn open(host: &Host, options: Options, voters: NodeSet) -> Self {
        let (disk, records) = RecordLog::open(host, "wal").expect("open");
        let mut store = Self {
            host: host.clone(),
            options,
            disk,
            hard: HardState::default(),
            snapshot: Snapshot::default(),
            base: (0, 0),
            entries: vec![],
            applied: 0,
            conf: ConfState::from((voters.iter().map(u64::from), [])),
            fetches: RefCell::default(),
            is_fetched: false,
            is_snapshot_wanted: Cell::new(false),
        };
        store.snapshot.mut_metadata().set_conf_state(store.conf.clone());
        for record in records {
            store.remember(Message::parse_from_bytes(&record).expect("a valid record"));
        }
        store
    }

    pub fn entry(&self, index: u64) -> &Entry {
        &self.entries[(index - self.base.0 - 1) as usize]
    }

    /// Writes without a sync. The commit index is written before its entries are applied, as the
    /// library asks.
    pub fn save(&mut self, ready: &Ready) {
        if self.options.split_ready {
            self.save_in_parts(ready);
        } else if ready.must_sync() || ready.hs().is_some() {
            let (hard, at) = (ready.hs().unwrap_or(&self.hard), ready.snapshot().get_metadata());
            self.write(record(hard, ready.snapshot(), (at.index, at.term), ready.entries()));
        }
    }

    /// The order is that of the library's documentation. As in its `MemStorage`, a snapshot raises
    /// the commit index, because the library refuses to start with a lower one.
    fn save_in_parts(&mut self, ready: &Ready) {
        let (none, at) = (Snapshot::default(), ready.snapshot().get_metadata());
        if !ready.snapshot().is_empty() {
            self.hard.commit = at.index;
            self.write(record(&self.hard, ready.snapshot(), (at.index, at.term), &[]));
        }
        for entry in ready.entries().chunks(1) {
            self.write(record(&self.hard, &none, (0, 0), entry));
        }
        if let Some(hard) = ready.hs() {
            self.write(record(hard, &none, (0, 0), &[]));
        }
    }

    pub fn save_commit(&mut self, commit: u64) {
        self.hard.commit = commit;
        self.write(record(&self.hard, &Snapshot::default(), (0, 0), &[]));
    }

    fn write(&mut self, record: Message) {
        self.disk.append(&record.write_to_bytes().expect("encode")).expect("write");
        self.remember(record);
    }

    fn remember(&mut self, mut record: Message) {
        (self.hard.term, self.hard.vote, self.hard.commit) =
            (record.term, record.from, record.commit);
        if !record.get_snapshot().is_empty() {
            (self.snapshot, self.base) = (record.take_snapshot(), (record.index, record.log_term));
            self.entries.clear();
            let at = self.snapshot.get_metadata();
            (self.applied, self.conf) = (at.index, at.get_conf_state().clone());
            self.host.restore(self.applied, &self.snapshot.data);
        }
        if let Some(first) = record.entries.first() {
            self.entries.truncate((first.index - self.base.0 - 1) as usize);
            self.entries.extend(record.entries);
        }
    }

    /// Stores a snapshot, and deletes the entries that it covers, except for the trailing ones.
    pub fn compact(&mut self) {
        if self.applied > self.snapshot.get_metadata().index {
            self.snapshot = self.present_state();
            let index = self.applied.saturating_sub(self.options.trailing_entries).max(self.base.0);
            let term = self.term(index).expect("an applied entry");
            self.entries.drain(..(index - self.base.0) as usize);
            self.base = (index, term);
            let record = record(&self.hard, &self.snapshot, self.base, &self.entries);
            self.disk.rewrite([record.write_to_bytes().expect("encode")]).expect("rewrite");
        }
    }

    /// Discards what it reads, because the record log has no index of its entries.
    fn read_as_much_as(&self, entries: &[Entry]) -> io::Result<usize> {
        let size = entries.iter().map(|entry| entry.data.len()).sum();
        self.host.open("wal", &[])?.read_at(&mut vec![0; size], 0)
    }

    fn present_state(&self) -> Snapshot {
        let mut snapshot = Snapshot { data: self.host.snapshot().into(), ..Default::default() };
        let at = snapshot.mut_metadata();
        (at.index, at.term) = (self.applied, self.term(self.applied).expect("an applied entry"));
        at.set_conf_state(self.conf.clone());
        snapshot
    }
}

/// A record makes its parts atomic. It uses a `Message` only as a container. The base counts only
/// together with a snapshot.
fn record(hard: &HardState, snapshot: &Snapshot, base: (u64, u64), entries: &[Entry]) -> Message {
    let (snapshot, entries) = (Some(snapshot.clone()).into(), entries.into());
    let (term, from, commit, (index, log_term)) = (hard.term, hard.vote, hard.commit, base);
    Message { term, from, commit, snapshot, index, log_term, entries, ..Default::default() }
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
        context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if low <= self.base.0 {
            return Err(StorageError::Compacted.into());
        }
        let is_cached = self.is_fetched || low + CACHED_ENTRIES > self.last_index()?;
        if !self.options.fetch_delay.is_zero() && !is_cached && context.can_async() {
            if self.fetches.borrow().is_empty() {
                self.host.set_timer(FETCH_TIMER, self.options.fetch_delay);
            }
            self.fetches.borrow_mut().push(context);
            return Err(StorageError::LogTemporarilyUnavailable.into());
        }
        let mut entries = (low..high).map(|index| self.entry(index).clone()).collect();
        raft::util::limit_size(&mut entries, size_max.into());
        if self.options.uncached_entries {
            self.read_as_much_as(&entries)?;
        }
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        match index.checked_sub(self.base.0) {
            None => Err(StorageError::Compacted.into()),
            Some(0) => Ok(self.base.1),
            Some(_) if index > self.last_index()? => Err(StorageError::Unavailable.into()),
            Some(_) => Ok(self.entry(index).term),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.base.0 + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.base.0 + self.entries.len() as u64)
    }

    /// A node refuses a snapshot whose configuration lacks it, so the stored one may be too old.
    fn snapshot(&self, index_min: u64, to: u64) -> raft::Result<Snapshot> {
        let is_stored = self.options.stored_snapshots;
        let snapshot = if is_stored { self.snapshot.clone() } else { self.present_state() };
        let at = snapshot.get_metadata();
        let is_member = report::members(at.get_conf_state()).all().contains(to as NodeId);
        if at.index < index_min || !is_member {
            self.is_snapshot_wanted.set(is_stored);
            return Err(StorageError::SnapshotTemporarilyUnavailable.into());
        }
        Ok(snapshot)
    }
}
