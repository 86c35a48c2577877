//! The library's state machine, in either documented form: it stores only its snapshots, or it
//! stores each entry that it applies and no snapshot that it builds.
use crate::store::{Applied, Meta, Record, Result, Store};
use crate::{Entry, Types};
use openraft::{EntryPayload, RaftSnapshotBuilder, Snapshot, StoredMembership, storage::RaftStateMachine};
use raftsim::task;
use std::io::Cursor;

impl Store {
    pub fn restore(&self, meta: &Meta, data: &[u8]) {
        self.state.borrow_mut().applied = (meta.last_log_id, meta.last_membership.clone());
        self.host.restore(meta.last_log_id.map_or(0, |id| id.index), data);
    }

    pub fn execute(&self, Entry { log_id, payload }: Entry) {
        let applied = &mut self.state.borrow_mut().applied;
        applied.0 = Some(log_id);
        match payload {
            EntryPayload::Blank => {}
            EntryPayload::Normal(command) => self.host.apply(log_id.index, &command),
            EntryPayload::Membership(m) => applied.1 = StoredMembership::new(applied.0, m),
        }
    }
}

impl RaftStateMachine<Types> for Store {
    type SnapshotBuilder = Builder;

    async fn applied_state(&mut self) -> Result<Applied> {
        Ok(self.state.borrow().applied.clone())
    }
    async fn apply<I: IntoIterator<Item = Entry>>(&mut self, entries: I) -> Result<Vec<()>> {
        let entries = Vec::from_iter(entries);
        // The calls that have queued up during a delay have none of their own, so no backlog grows.
        if self.state.borrow().applied_at != task::now() {
            self.delay(self.options.apply_delay).await;
        }
        // A read must not see what a crash can undo. During the start, the stored commit index covers the entries.
        if self.options.durable_machine {
            let sync = self.save(Record::Apply(entries.clone()));
            if self.state.borrow().is_running {
                sync.await?;
            }
        }
        self.state.borrow_mut().applied_at = task::now();
        Ok(entries.into_iter().map(|entry| self.execute(entry)).collect())
    }
    async fn get_snapshot_builder(&mut self) -> Builder {
        let (last_log_id, last_membership) = self.state.borrow().applied.clone();
        let meta = Meta { last_log_id, last_membership, snapshot_id: task::random("snapshot id").to_string() };
        Builder { store: self.clone(), meta, data: self.host.snapshot() }
    }
    async fn begin_receiving_snapshot(&mut self) -> Result<Box<Cursor<Vec<u8>>>> {
        Ok(Box::default())
    }
    async fn install_snapshot(&mut self, meta: &Meta, data: Box<Cursor<Vec<u8>>>) -> Result<()> {
        self.restore(meta, data.get_ref());
        self.save(Record::Snapshot(meta.clone(), data.into_inner())).await?;
        let purge = self.state.borrow_mut().unwritten_purge.take();
        purge.inspect(|&id| drop(self.save(Record::Purge(id))));
        Ok(())
    }
    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot<Types>>> {
        let snapshot = self.state.borrow().snapshot.clone();
        Ok(snapshot.map(|(meta, data)| Snapshot { meta, snapshot: Box::new(Cursor::new(data)) }))
    }
}

/// A view of the state machine, which later entries do not change.
pub struct Builder {
    store: Store,
    meta: Meta,
    data: Vec<u8>,
}

impl RaftSnapshotBuilder<Types> for Builder {
    async fn build_snapshot(&mut self) -> Result<Snapshot<Types>> {
        let (store, meta, data) = (&self.store, self.meta.clone(), std::mem::take(&mut self.data));
        store.delay(store.options.build_delay).await;
        // A newer snapshot may have been installed meanwhile.
        if meta.last_log_id.is_some() && meta.last_log_id >= store.state.borrow().snapshot_id() {
            let record = Record::Snapshot(meta.clone(), data.clone());
            if store.options.durable_machine {
                store.state.borrow_mut().update(record);
            } else {
                store.save(record).await?;
            }
        }
        Ok(Snapshot { meta, snapshot: Box::new(Cursor::new(data)) })
    }
}
