//! The types and the RPCs of openraft 0.10. v0_9.rs defines the same names.
use crate::network::{self, Peer};
use crate::options::RpcError;
use crate::store::Store;
use crate::{Command, decode, encode, runtime};
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Timeout, Unreachable};
use openraft::network::{Backoff, RPCOption};
use openraft::{RPCTypes, RaftNetworkV2, ReadPolicy, impls::leader_id_std, raft::*, type_config::alias::*};
use raftsim::task;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use std::{io, time::Duration};

pub use openraft::async_runtime::WatchReceiver as Watched;
pub use openraft::errors::{Fatal, RaftError};

openraft::declare_raft_types!(
    pub Types: D = Command, R = (), NodeId = u32, Node = (), LeaderId = leader_id_std::LeaderId<u64, u32>,
    AsyncRuntime = runtime::Runtime
);
pub type Raft = openraft::Raft<Types, Store>;
pub type LogId = LogIdOf<Types>;
pub type Vote = VoteOf<Types>;
pub type Applied = (Option<LogId>, StoredMembershipOf<Types>);
pub type Meta = SnapshotMetaOf<Types>;
pub type Snapshot = SnapshotOf<Types, SnapshotData>;
pub type SnapshotData = Vec<u8>;
pub type StoreError = io::Error;
pub type Ballot = VoteRequest<Types>;
pub type BallotReply = VoteResponse<Types>;

// A follower waits for its leader's lease of 300 ms, and then for 150 to 300 ms.
pub const HEARTBEAT: Duration = Duration::from_millis(50);
pub const ELECTION_MAX: Duration = Duration::from_millis(600);

pub fn candidate(vote: Vote) -> Option<u32> {
    (vote.leader_id.term > 0).then_some(vote.leader_id.voted_for)
}

pub fn is_granted(reply: &BallotReply, _: Vote) -> bool {
    reply.vote_granted
}

pub fn first_id() -> LogId {
    LogId::new_term_index(0, 0)
}

pub fn meta((last_log_id, last_membership): Applied) -> Meta {
    Meta { last_log_id, last_membership }
}

pub fn snapshot(meta: Meta, snapshot: Vec<u8>) -> Snapshot {
    Snapshot { meta, snapshot }
}

pub fn snapshot_bytes(data: SnapshotData) -> Vec<u8> {
    data
}

pub async fn can_read(raft: &Raft) -> bool {
    raft.ensure_linearizable(ReadPolicy::ReadIndex).await.is_ok()
}

pub async fn elect(raft: &Raft) -> bool {
    raft.trigger().elect(false).await.is_ok()
}

#[derive(Serialize, Deserialize)]
enum Request {
    Vote(Ballot),
    Append(AppendEntriesRequest<Types>),
    Snapshot(Vote, Meta, Vec<u8>),
    Transfer(TransferLeaderRequest<Types>),
}

/// The library's `AppendResult` has no encoding, and the one of its `StreamAppendResult` lacks the hint.
#[derive(Debug, Serialize, Deserialize)]
enum AppendReply {
    Success(Option<LogId>),
    Conflict(LogId, Option<Vec<LogId>>),
    HigherVote(Vote),
}

impl From<AppendResult<Types>> for AppendReply {
    fn from(result: AppendResult<Types>) -> Self {
        match result {
            Ok(last) => Self::Success(last),
            Err(AppendError::Conflict { log_id, hint }) => Self::Conflict(log_id, hint.map(|hint| hint.log_ids)),
            Err(AppendError::HigherVote(vote)) => Self::HigherVote(vote),
        }
    }
}

impl From<AppendReply> for AppendResult<Types> {
    fn from(reply: AppendReply) -> Self {
        match reply {
            AppendReply::Success(last) => Ok(last),
            AppendReply::Conflict(log_id, ids) => {
                Err(AppendError::Conflict { log_id, hint: ids.map(ConflictHint::new) })
            }
            AppendReply::HigherVote(vote) => Err(AppendError::HigherVote(vote)),
        }
    }
}

type Reply<T> = Result<T, RPCError<Types>>;

impl RaftNetworkV2<Types> for Peer {
    type SnapshotData = SnapshotData;

    async fn vote(&mut self, r: Ballot, option: RPCOption) -> Reply<BallotReply> {
        self.call(Request::Vote(r), option).await
    }
    /// A transport may send a prefix of the entries, because the reply names the last one.
    async fn append_entries(
        &mut self,
        mut r: AppendEntriesRequest<Types>,
        option: RPCOption,
    ) -> Reply<AppendResult<Types>> {
        r.entries.truncate(self.fitting_count(&r.entries));
        r.entries.truncate(self.partial_count(&r.entries));
        self.call(Request::Append(r), option).await.map(AppendReply::into)
    }
    async fn full_snapshot(
        &mut self,
        vote: Vote,
        Snapshot { meta, snapshot }: Snapshot,
        _: impl Future<Output = ReplicationClosed>,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        Ok(self.call(Request::Snapshot(vote, meta, snapshot), option).await?)
    }
    /// A removed leader sends this before it steps down.
    async fn transfer_leader(
        &mut self,
        r: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> Reply<TransferLeaderResponse<Types>> {
        self.call(Request::Transfer(r), option).await
    }
    fn backoff(&self) -> Option<Backoff> {
        Some(network::backoff())
    }
}

impl Peer {
    /// The library leaves the timeout to the transport, and asks it to report a peer that has stopped as unreachable.
    async fn call<T: DeserializeOwned>(&self, request: Request, option: RPCOption) -> Reply<T> {
        let (action, vote, label): (_, _, &dyn std::fmt::Display) = match &request {
            Request::Vote(r) => (RPCTypes::Vote, r.vote, &format_args!("vote {}", *r)),
            Request::Append(r) => (RPCTypes::AppendEntries, r.vote, &format_args!("append {}", *r)),
            Request::Snapshot(vote, meta, _) => {
                (RPCTypes::InstallSnapshot, *vote, &format_args!("snapshot {} of {}", *vote, *meta))
            }
            Request::Transfer(r) => (RPCTypes::TransferLeader, *r.from_leader(), &format_args!("timeout-now {}", *r)),
        };
        let promise = network::promise(vote).filter(|_| action == RPCTypes::Vote);
        let (call, timeout) = (task::try_call(self.target, &encode(&request), label, promise), option.soft_ttl());
        let reply = task::timeout(timeout, call).await.map_err(|error| match self.options.rpc_error {
            RpcError::LibraryTimeout => {
                RPCError::Timeout(Timeout { action, id: vote.leader_id.voted_for, target: self.target, timeout })
            }
            RpcError::Network => RPCError::Network(NetworkError::new(&error)),
            RpcError::Unreachable => RPCError::Unreachable(Unreachable::new(&error)),
        })?;
        let reply = reply.ok_or_else(|| Unreachable::new(&network::reset()))?;
        Ok(decode::<Result<T, RaftError<Types>>>(&reply).map_err(|error| Unreachable::new(&error))?)
    }
}

pub async fn serve(raft: &Raft, store: &Store, call: task::Call) {
    match decode(&call.request) {
        Request::Vote(request) => network::serve_vote(raft, store, request, call).await,
        Request::Append(request) => {
            let promise = network::append_promise(&request);
            let reply = raft.append_entries(request).await.map(AppendReply::from);
            let promise = promise.filter(|_| matches!(reply, Ok(AppendReply::Success(_))));
            call.reply(&encode(&reply), format_args!("append-reply {reply:?}"), promise);
        }
        Request::Snapshot(vote, meta, data) => {
            let reply = raft.install_full_snapshot(vote, snapshot(meta, data)).await.map_err(RaftError::<Types>::Fatal);
            call.reply(&encode(&reply), format_args!("snapshot-reply accepted {}", reply.is_ok()), None);
        }
        Request::Transfer(request) => {
            let reply = raft.handle_transfer_leader(request).await.map_err(RaftError::<Types>::Fatal);
            call.reply(
                &encode(&reply),
                format_args!("timeout-now-reply accepted {}", matches!(reply, Ok(Ok(())))),
                None,
            );
        }
    }
}
