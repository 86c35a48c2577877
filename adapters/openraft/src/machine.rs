//! The library's state machine, in either documented form: it stores only its snapshots, or it
//! stores each entry that it applies and no snapshot that it builds.
use crate::Entry;
use crate::store::{Record, Result, Store};
use crate::version::{self, Applied, Meta, Snapshot, SnapshotData, Types};
#[cfg(feature = "v0-10")]
use futures_util::{Stream, TryStreamExt};
use openraft::{EntryPayload, RaftSnapshotBuilder, StoredMembership, storage::RaftStateMachine};
use raftsim::task;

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
            EntryPayload::Normal(command) => self.host.apply(log_id.index, &command.0),
            EntryPayload::Membership(m) => applied.1 = StoredMembership::new(applied.0, m),
        }
    }

    /// Returns the response of each entry.
    async fn apply_batch(&self, entries: Vec<Entry>) -> Result<Vec<()>> {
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
}

impl RaftStateMachine<Types> for Store {
    #[cfg(feature = "v0-10")]
    type SnapshotData = SnapshotData;
    type SnapshotBuilder = Builder;

    async fn applied_state(&mut self) -> Result<Applied> {
        Ok(self.state.borrow().applied.clone())
    }
    #[cfg(feature = "v0-10")]
    async fn apply<S: Stream<Item = Result<openraft::storage::EntryResponder<Types>>>>(
        &mut self,
        all: S,
    ) -> Result<()> {
        let (entries, responders): (_, Vec<_>) = all.try_collect().await?;
        self.apply_batch(entries).await?;
        responders.into_iter().flatten().for_each(|responder| responder.send(()));
        Ok(())
    }
    #[cfg(feature = "v0-9")]
    async fn apply<I: IntoIterator<Item = Entry>>(&mut self, entries: I) -> Result<Vec<()>> {
        self.apply_batch(Vec::from_iter(entries)).await
    }
    async fn get_snapshot_builder(&mut self) -> Builder {
        let meta = version::meta(self.state.borrow().applied.clone());
        Builder { store: self.clone(), meta, data: self.host.snapshot() }
    }
    #[cfg(feature = "v0-9")]
    async fn begin_receiving_snapshot(&mut self) -> Result<SnapshotData> {
        Ok(Box::default())
    }
    async fn install_snapshot(&mut self, meta: &Meta, data: SnapshotData) -> Result<()> {
        let data = version::snapshot_bytes(data);
        self.restore(meta, &data);
        self.save(Record::Snapshot(meta.clone(), data)).await?;
        let purge = self.state.borrow_mut().unwritten_purge.take();
        purge.inspect(|&id| drop(self.save(Record::Purge(id))));
        Ok(())
    }
    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>> {
        let snapshot = self.state.borrow().snapshot.clone();
        Ok(snapshot.map(|(meta, data)| version::snapshot(meta, data)))
    }
}

/// A view of the state machine, which later entries do not change.
pub struct Builder {
    store: Store,
    meta: Meta,
    data: Vec<u8>,
}

impl RaftSnapshotBuilder<Types> for Builder {
    #[cfg(feature = "v0-10")]
    type SnapshotData = SnapshotData;

    async fn build_snapshot(&mut self) -> Result<Snapshot> {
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
        Ok(version::snapshot(meta, data))
    }
}
