//! The types and the RPCs of openraft 0.9. v0_10.rs defines the same names.
use crate::network::{self, Peer};
use crate::options::RpcError;
use crate::store::Store;
use crate::{Command, decode, encode, runtime};
use openraft::error::{Infallible, InstallSnapshotError, RPCError, RemoteError};
use openraft::error::{NetworkError, PayloadTooLarge, Unreachable};
use openraft::network::{Backoff, RPCOption};
use openraft::{MessageSummary, RaftNetwork, raft::*};
use raftsim::task;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use std::{error::Error, io::Cursor, time::Duration};
use tokio::sync::watch;

pub use openraft::error::{Fatal, RaftError};

openraft::declare_raft_types!(
    pub Types: D = Command, R = (), NodeId = u32, Node = (), AsyncRuntime = runtime::Runtime
);
pub type Raft = openraft::Raft<Types>;
pub type LogId = openraft::LogId<u32>;
pub type Vote = openraft::Vote<u32>;
pub type Applied = (Option<LogId>, openraft::StoredMembership<u32, ()>);
pub type Meta = openraft::SnapshotMeta<u32, ()>;
pub type Snapshot = openraft::Snapshot<Types>;
pub type SnapshotData = Box<Cursor<Vec<u8>>>;
pub type StoreError = openraft::StorageError<u32>;
pub type Ballot = VoteRequest<u32>;
pub type BallotReply = VoteResponse<u32>;

// A follower waits for its leader's lease of 300 ms, then for 150 to 300 ms, and then for a tick, which comes every 75 ms.
pub const HEARTBEAT: Duration = Duration::from_millis(75);
pub const ELECTION_MAX: Duration = Duration::from_millis(675);

/// Gives Tokio's receiver the method of the one in 0.10.
pub trait Watched<T> {
    fn borrow_watched(&self) -> watch::Ref<'_, T>;
}

impl<T> Watched<T> for watch::Receiver<T> {
    fn borrow_watched(&self) -> watch::Ref<'_, T> {
        self.borrow()
    }
}

pub fn candidate(vote: Vote) -> Option<u32> {
    vote.leader_id.voted_for.filter(|_| vote.leader_id.term > 0)
}

/// Returns whether the candidate will count the reply. In 0.9.14 it counts every reply that repeats its vote, and the flag is always
/// false. Other releases need the flag, because a node that has only heard of the candidate also repeats the vote when it refuses.
#[allow(deprecated)]
pub fn is_granted(reply: &BallotReply, asked: Vote) -> bool {
    if cfg!(feature = "equal-vote-is-granted") { reply.vote == asked } else { reply.vote_granted }
}

pub fn first_id() -> LogId {
    LogId::default()
}

pub fn meta((last_log_id, last_membership): Applied) -> Meta {
    Meta { last_log_id, last_membership, snapshot_id: task::random("snapshot id").to_string() }
}

pub fn snapshot(meta: Meta, data: Vec<u8>) -> Snapshot {
    Snapshot { meta, snapshot: Box::new(Cursor::new(data)) }
}

#[allow(clippy::boxed_local)] // The library prescribes the box.
pub fn snapshot_bytes(data: SnapshotData) -> Vec<u8> {
    data.into_inner()
}

pub async fn can_read(raft: &Raft) -> bool {
    raft.ensure_linearizable().await.is_ok()
}

pub async fn elect(raft: &Raft) -> bool {
    raft.trigger().elect().await.is_ok()
}

type Reply<T, E = Infallible> = Result<T, RPCError<u32, (), RaftError<u32, E>>>;
type Append = AppendEntriesRequest<Types>;
type Chunk = InstallSnapshotRequest<Types>;
type ChunkReply = Reply<InstallSnapshotResponse<u32>, InstallSnapshotError>;

#[derive(Serialize, Deserialize)]
enum Request {
    Vote(Ballot),
    Append(Append),
    Snapshot(Chunk),
}

impl RaftNetwork<Types> for Peer {
    async fn vote(&mut self, r: Ballot, option: RPCOption) -> Reply<BallotReply> {
        self.call(Request::Vote(r), option).await
    }
    async fn append_entries(&mut self, mut r: Append, option: RPCOption) -> Reply<AppendEntriesResponse<u32>> {
        let count = self.fitting_count(&r.entries);
        if count < r.entries.len() {
            return Err(PayloadTooLarge::new_entries_hint(count as u64).into());
        }
        let count = self.partial_count(&r.entries);
        if count == r.entries.len() {
            return self.call(Request::Append(r), option).await;
        }
        r.entries.truncate(count);
        let last = r.entries[count - 1].log_id;
        self.call(Request::Append(r), option).await.map(|reply| match reply {
            AppendEntriesResponse::Success => AppendEntriesResponse::PartialSuccess(Some(last)),
            other => other,
        })
    }
    async fn install_snapshot(&mut self, r: Chunk, option: RPCOption) -> ChunkReply {
        self.call(Request::Snapshot(r), option).await
    }
    fn backoff(&self) -> Backoff {
        network::backoff()
    }
}

impl Peer {
    /// The library sets the timeout itself.
    async fn call<T: DeserializeOwned, E: DeserializeOwned + Error>(
        &self,
        request: Request,
        option: RPCOption,
    ) -> Reply<T, E> {
        let label = std::fmt::from_fn(|f| match &request {
            Request::Vote(r) => write!(f, "vote {}", r.summary()),
            Request::Append(r) => write!(f, "append {}", r.summary()),
            Request::Snapshot(r) => write!(f, "snapshot {} offset {} of {}", r.vote, r.offset, r.meta.summary()),
        });
        let promise = if let Request::Vote(r) = &request { network::promise(r.vote) } else { None };
        let call = task::try_call(self.target, &encode(&request), label, promise);
        let reply = match self.options.rpc_error {
            RpcError::LibraryTimeout => call.await,
            // Both timeouts expire together, and the executor lets the result of the call win.
            kind => task::timeout(option.hard_ttl(), call).await.map_err(|error| match kind {
                RpcError::Unreachable => RPCError::Unreachable(Unreachable::new(&error)),
                _ => RPCError::Network(NetworkError::new(&error)),
            })?,
        };
        let reply = reply.ok_or_else(|| Unreachable::new(&network::reset()))?;
        Ok(decode::<Result<T, _>>(&reply).map_err(|error| RemoteError::new(self.target, error))?)
    }
}

pub async fn serve(raft: &Raft, store: &Store, call: task::Call) {
    match decode(&call.request) {
        Request::Vote(request) => network::serve_vote(raft, store, request, call).await,
        Request::Append(request) => {
            let promise = network::append_promise(&request);
            let reply = raft.append_entries(request).await;
            let promise = promise.filter(|_| reply == Ok(AppendEntriesResponse::Success));
            call.reply(&encode(&reply), format_args!("append-reply {reply:?}"), promise);
        }
        Request::Snapshot(request) => {
            let reply = raft.install_snapshot(request).await;
            call.reply(&encode(&reply), format_args!("snapshot-reply accepted {}", reply.is_ok()), None);
        }
    }
}
