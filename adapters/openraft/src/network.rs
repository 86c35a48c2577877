//! What the RPCs of both versions of the library have in common.
use crate::version::{Ballot, Raft, Types, Vote, candidate, is_granted};
use crate::{Entry, encode, options::Options, store::Store};
use openraft::{RaftNetworkFactory, network::Backoff, raft::AppendEntriesRequest};
use raftsim::{Promise, task};
use std::{io, time::Duration};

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

impl Peer {
    /// Returns how many entries `append-bytes-max` allows. The count is exact, because each retry waits for
    /// `read-delay-ms`, and many of them would look like a wait for a heartbeat.
    pub fn fitting_count(&self, entries: &[Entry]) -> usize {
        let Some(bytes_max) = self.options.append_bytes_max else { return entries.len() };
        let mut bytes = 0;
        let fitting = entries.iter().take_while(|entry| {
            bytes += encode(entry).len();
            bytes <= bytes_max
        });
        fitting.count().max(1)
    }

    /// Returns how many entries `partial-appends` lets through.
    pub fn partial_count(&self, entries: &[Entry]) -> usize {
        if self.options.partial_appends && entries.len() > 1 { entries.len() / 2 } else { entries.len() }
    }
}

/// The default is longer than an election timeout, so a lost packet would depose the leader.
pub fn backoff() -> Backoff {
    Backoff::new(std::iter::repeat(Duration::from_millis(30)))
}

/// This is the cause of an `Unreachable`. With another kind of error, the library would retry without a pause while the
/// peer is down.
pub fn reset() -> io::Error {
    io::ErrorKind::ConnectionReset.into()
}

pub fn promise(vote: Vote) -> Option<Promise> {
    Some(Promise::Vote { term: vote.leader_id.term, candidate: candidate(vote)? })
}

/// Returns what a node promises if it accepts the request.
pub fn append_promise(request: &AppendEntriesRequest<Types>) -> Option<Promise> {
    let last = request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id).filter(|id| id.index > 0)?;
    Some(Promise::Append { term: request.vote.leader_id.term, index: last.index, index_term: last.leader_id.term })
}

pub async fn serve_vote(raft: &Raft, store: &Store, request: Ballot, call: task::Call) {
    let asked = request.vote;
    let reply = raft.vote(request).await;
    let granted = reply.iter().find(|reply| is_granted(reply, asked)).map(|reply| reply.vote);
    let mut state = store.state.borrow_mut();
    state.is_vote_unsent &= granted != Some(state.vote());
    let label = format_args!("vote-reply granted {}", granted.is_some());
    call.reply(&encode(&reply), label, granted.and_then(promise));
}
