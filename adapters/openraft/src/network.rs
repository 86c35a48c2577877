//! The library's three RPCs. It sets their timeouts itself.
use crate::options::{Options, RpcError};
use crate::{Entry, Raft, Types, Vote, decode, encode, store::Store};
use openraft::error::{Infallible, InstallSnapshotError, RPCError, RaftError, RemoteError};
use openraft::error::{NetworkError, PayloadTooLarge, Unreachable};
use openraft::network::{Backoff, RPCOption};
use openraft::{MessageSummary, RaftNetwork, RaftNetworkFactory, raft::*};
use raftsim::{Promise, task};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use std::{error::Error, io, time::Duration};

type Reply<T, E = Infallible> = Result<T, RPCError<u32, (), RaftError<u32, E>>>;
type Append = AppendEntriesRequest<Types>;
type Chunk = InstallSnapshotRequest<Types>;
type ChunkReply = Reply<InstallSnapshotResponse<u32>, InstallSnapshotError>;

#[derive(Serialize, Deserialize)]
enum Request {
    Vote(VoteRequest<u32>),
    Append(Append),
    Snapshot(Chunk),
}

/// The client of one peer, and also the factory of clients.
pub struct Peer {
    pub target: u32,
    pub options: Options,
}

impl RaftNetworkFactory<Types> for Peer {
    type Network = Self;

    async fn new_client(&mut self, target: u32, _: &()) -> Self {
        Self { target, options: self.options }
    }
}

impl RaftNetwork<Types> for Peer {
    async fn vote(&mut self, r: VoteRequest<u32>, option: RPCOption) -> Reply<VoteResponse<u32>> {
        self.call(Request::Vote(r), option).await
    }
    async fn append_entries(&mut self, mut r: Append, option: RPCOption) -> Reply<AppendEntriesResponse<u32>> {
        let count = self.options.append_bytes_max.map(|max| fitting_count(&r.entries, max));
        if let Some(count) = count.filter(|&count| count < r.entries.len()) {
            return Err(PayloadTooLarge::new_entries_hint(count as u64).into());
        }
        let half = r.entries.len() / 2;
        if half == 0 || !self.options.partial_appends {
            return self.call(Request::Append(r), option).await;
        }
        r.entries.truncate(half);
        let last = r.entries[half - 1].log_id;
        self.call(Request::Append(r), option).await.map(|reply| match reply {
            AppendEntriesResponse::Success => AppendEntriesResponse::PartialSuccess(Some(last)),
            other => other,
        })
    }
    async fn install_snapshot(&mut self, r: Chunk, option: RPCOption) -> ChunkReply {
        self.call(Request::Snapshot(r), option).await
    }
    /// The default of 500 ms is longer than an election timeout, so a lost packet would depose the leader.
    fn backoff(&self) -> Backoff {
        Backoff::new(std::iter::repeat(Duration::from_millis(30)))
    }
}

impl Peer {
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
        let promise = if let Request::Vote(r) = &request { promise(r.vote) } else { None };
        let call = task::try_call(self.target, &encode(&request), label, promise);
        let reply = match self.options.rpc_error {
            RpcError::LibraryTimeout => call.await,
            // Both timeouts expire together, and the executor lets the result of the call win.
            kind => task::timeout(option.hard_ttl(), call).await.map_err(|error| match kind {
                RpcError::Unreachable => RPCError::Unreachable(Unreachable::new(&error)),
                _ => RPCError::Network(NetworkError::new(&error)),
            })?,
        };
        // With another kind of error, the library would retry without a pause while the peer is down.
        let reply = reply.ok_or_else(|| Unreachable::new(&io::Error::from(io::ErrorKind::ConnectionReset)))?;
        Ok(decode::<Result<T, _>>(&reply).map_err(|error| RemoteError::new(self.target, error))?)
    }
}

/// The count is exact, because each retry waits for `read-delay-ms`, and many of them would look like a wait for a heartbeat.
fn fitting_count(entries: &[Entry], bytes_max: usize) -> usize {
    let mut bytes = 0;
    let fitting = entries.iter().take_while(|entry| {
        bytes += encode(entry).len();
        bytes <= bytes_max
    });
    fitting.count().max(1)
}

fn promise(vote: Vote) -> Option<Promise> {
    Some(Promise::Vote { term: vote.leader_id.term, candidate: vote.leader_id.voted_for? })
}

/// Returns whether the candidate will count the reply. In 0.9.14 it counts every reply that repeats its vote, and the flag is always
/// false. Other releases need the flag, because a node that has only heard of the candidate also repeats the vote when it refuses.
#[allow(deprecated)]
fn is_granted(reply: &VoteResponse<u32>, asked: Vote) -> bool {
    if cfg!(feature = "equal-vote-is-granted") { reply.vote == asked } else { reply.vote_granted }
}

pub async fn serve(raft: &Raft, store: &Store, call: task::Call) {
    match decode(&call.request) {
        Request::Vote(request) => {
            let asked = request.vote;
            let reply = raft.vote(request).await;
            let granted = reply.iter().find(|reply| is_granted(reply, asked)).map(|reply| reply.vote);
            let mut state = store.state.borrow_mut();
            state.is_vote_unsent &= granted != Some(state.vote);
            let label = format_args!("vote-reply granted {}", granted.is_some());
            call.reply(&encode(&reply), label, granted.and_then(promise));
        }
        Request::Append(request) => {
            let term = request.vote.leader_id.term;
            let last = request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id);
            let reply = raft.append_entries(request).await;
            let promise = last.filter(|id| id.index > 0 && reply == Ok(AppendEntriesResponse::Success));
            let promise = promise.map(|id| Promise::Append { term, index: id.index, index_term: id.leader_id.term });
            call.reply(&encode(&reply), format_args!("append-reply {reply:?}"), promise);
        }
        Request::Snapshot(request) => {
            let reply = raft.install_snapshot(request).await;
            call.reply(&encode(&reply), format_args!("snapshot-reply accepted {}", reply.is_ok()), None);
        }
    }
}
