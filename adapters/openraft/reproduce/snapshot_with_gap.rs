//! A follower installs a snapshot of which it has missed a chunk.
//!
//! A follower that has lost a transfer, for example in a restart, normally refuses the next chunk. But
//! a late copy of the first chunk begins the same snapshot again, and the library then accepts any
//! offset. This has not been reported upstream. Run it with `cargo run --example snapshot_with_gap`;
//! it uses only openraft and Tokio. The store and the network have only what this run needs.
use openraft::error::{InstallSnapshotError, RPCError, RaftError};
use openraft::{network::RPCOption, raft::*, storage::*};
use openraft::{CommittedLeaderId, Config, Entry, LogId, RaftNetwork, RaftNetworkFactory, StoredMembership, Vote};
use std::io::Cursor;

const SNAPSHOT: &[u8] = b"x=1;y=2;z=3;";
const CHUNK_SIZE: usize = 4;

openraft::declare_raft_types!(Types: R = (), Node = ());
type Stored<T> = Result<T, openraft::StorageError<u64>>;
type Reply<T, E = openraft::error::Infallible> = Result<T, RPCError<u64, (), RaftError<u64, E>>>;
type Data = Box<Cursor<Vec<u8>>>;

fn main() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap();
    tokio::task::LocalSet::new().block_on(&runtime, async {
        let follower = Raft::<Types>::new(2, Config::default().into(), Empty, Empty, Empty).await.unwrap();
        let last_log_id = Some(LogId::new(CommittedLeaderId::new(1, 1), 5));
        let meta = SnapshotMeta { last_log_id, last_membership: Default::default(), snapshot_id: "a".into() };
        // The late copy of chunk 0, and then the leader's next chunk.
        for chunk in [0, 2] {
            let (offset, vote) = (chunk * CHUNK_SIZE, Vote::new_committed(1, 1));
            let (data, done) = (SNAPSHOT[offset..][..CHUNK_SIZE].to_vec(), offset + CHUNK_SIZE == SNAPSHOT.len());
            let request = InstallSnapshotRequest { vote, meta: meta.clone(), offset: offset as u64, data, done };
            println!("chunk {chunk} is accepted: {}", follower.install_snapshot(request).await.is_ok());
        }
    });
}

struct Empty;

impl RaftStateMachine<Types> for Empty {
    type SnapshotBuilder = Self;

    async fn install_snapshot(&mut self, _: &SnapshotMeta<u64, ()>, data: Data) -> Stored<()> {
        let verdict = if data.get_ref() == SNAPSHOT { "intact" } else { "reproduced" };
        println!("{verdict}: the state machine got \"{}\"", data.get_ref().escape_ascii());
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
        unreachable!()
    }
    async fn get_snapshot_builder(&mut self) -> Self {
        Empty
    }
}

impl RaftSnapshotBuilder<Types> for Empty {
    async fn build_snapshot(&mut self) -> Stored<Snapshot<Types>> {
        unreachable!()
    }
}

impl RaftLogReader<Types> for Empty {
    async fn try_get_log_entries<R>(&mut self, _: R) -> Stored<Vec<Entry<Types>>> {
        Ok(vec![])
    }
}

impl RaftLogStorage<Types> for Empty {
    type LogReader = Self;

    async fn get_log_reader(&mut self) -> Self {
        Empty
    }
    async fn get_log_state(&mut self) -> Stored<LogState<Types>> {
        Ok(LogState::default())
    }
    async fn read_vote(&mut self) -> Stored<Option<Vote<u64>>> {
        Ok(Some(Vote::new_committed(1, 1)))
    }
    async fn purge(&mut self, _: LogId<u64>) -> Stored<()> {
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

impl RaftNetworkFactory<Types> for Empty {
    type Network = Self;

    async fn new_client(&mut self, _: u64, _: &()) -> Self {
        Empty
    }
}

impl RaftNetwork<Types> for Empty {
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
