//! Describes the library's state and messages to raftsim's checks and traces.
use crate::store::Store;
use protobuf::Message as _;
use raft::StateRole;
use raft::eraftpb::{ConfChangeType::*, MessageType::*};
use raft::prelude::*;
use raftsim::{Host, Members, NODE_MAX, NodeId, NodeSet, Promise, Role};

/// The checks see the log from the newest snapshot on, which may still await its `Ready`.
fn base(raft: &Raft<Store>) -> &SnapshotMetadata {
    raft.snap().unwrap_or(&raft.store().snapshot).get_metadata()
}

fn log_entry(raft: &Raft<Store>, index: u64) -> &Entry {
    let unstable = &raft.raft_log.unstable;
    match index.checked_sub(unstable.offset) {
        Some(position) => &unstable.entries[position as usize],
        None => raft.store().entry(index),
    }
}

pub fn status(raft: &Raft<Store>) -> raftsim::Status {
    raftsim::Status {
        role: match raft.state {
            StateRole::Follower => Role::Follower,
            StateRole::PreCandidate => Role::PreCandidate,
            StateRole::Candidate => Role::Candidate,
            StateRole::Leader => Role::Leader,
        },
        term: raft.term,
        vote: raft.vote as NodeId,
        leader: raft.leader_id as NodeId,
        commit: raft.raft_log.committed,
        base: base(raft).index,
        base_term: base(raft).term,
        last: raft.raft_log.last_index(),
        members: members(&raft.prs().conf().to_conf_state()),
        transfer: raft.lead_transferee.unwrap_or(0) as NodeId,
        match_index: by_peer(raft, |progress| progress.matched),
    }
}

/// Returns one index of a leader's progress, for each id.
pub fn by_peer(raft: &Raft<Store>, index: fn(&Progress) -> u64) -> [u64; NODE_MAX + 1] {
    let mut indexes = [0; NODE_MAX + 1];
    for (&id, progress) in raft.prs().iter().filter(|_| raft.state == StateRole::Leader) {
        indexes[id as usize] = index(progress);
    }
    indexes
}

pub fn members(conf: &ConfState) -> Members {
    let set = |ids: &[u64]| ids.iter().map(|&id| id as NodeId).collect::<NodeSet>();
    let learners = NodeSet(set(&conf.learners).0 | set(&conf.learners_next).0);
    Members { voters: set(&conf.voters), outgoing: set(&conf.voters_outgoing), learners }
}

pub fn change_of(entry: &Entry) -> Option<ConfChangeV2> {
    match entry.entry_type {
        EntryType::EntryNormal => None,
        EntryType::EntryConfChange => {
            let ConfChange { change_type, node_id, .. } =
                ConfChange::parse_from_bytes(&entry.data).expect("a valid change");
            let single = ConfChangeSingle { change_type, node_id, ..Default::default() };
            Some(ConfChangeV2 { changes: vec![single].into(), ..Default::default() })
        }
        EntryType::EntryConfChangeV2 => {
            Some(ConfChangeV2::parse_from_bytes(&entry.data).expect("a valid change"))
        }
    }
}

/// A change holds only differences, so its result follows from all changes since the snapshot.
pub fn entry(raft: &Raft<Store>, index: u64) -> raftsim::Entry {
    let entry = log_entry(raft, index);
    if entry.entry_type == EntryType::EntryNormal {
        return raftsim::Entry::new(entry.term, &entry.data);
    }
    let mut m = members(base(raft).get_conf_state());
    for change in (base(raft).index + 1..=index).filter_map(|i| change_of(log_entry(raft, i))) {
        m.outgoing = change.enter_joint().map_or(NodeSet(0), |_| m.voters);
        for single in change.changes.iter().filter(|single| single.node_id != raft::INVALID_ID) {
            let bit = |kind| u64::from(single.change_type == kind) << single.node_id;
            m.voters.0 = m.voters.0 & !(1 << single.node_id) | bit(AddNode);
            m.learners.0 = m.learners.0 & !(1 << single.node_id) | bit(AddLearnerNode);
        }
    }
    raftsim::Entry { term: entry.term, command: 0, members: m }
}

/// Returns what the receiver of a message will rely on. The log must still be that of its `Ready`.
pub fn promise(raft: &Raft<Store>, m: &Message) -> Option<Promise> {
    let (term, index, to) = (m.term, m.index, m.to as NodeId);
    match m.msg_type {
        _ if m.reject => None,
        MsgRequestVote => Some(Promise::Vote { term, candidate: m.from as NodeId }),
        MsgRequestVoteResponse => Some(Promise::Vote { term, candidate: to }),
        // The message has the term of the election that would follow.
        MsgRequestPreVoteResponse => Some(Promise::PreVote { term: term - 1, candidate: to }),
        // A leader of a later term may have replaced the entry before this Ready was taken.
        MsgAppendResponse if index > 0 && term == raft.term => {
            let index_term = raft.store().term(index).ok()?;
            Some(Promise::Append { term, index, index_term })
        }
        _ => None,
    }
}

/// Returns the word that scenarios use for a type of message.
pub fn name(kind: MessageType) -> &'static str {
    match kind {
        MsgAppend => "append",
        MsgAppendResponse => "append-reply",
        MsgRequestVote => "vote",
        MsgRequestVoteResponse => "vote-reply",
        MsgRequestPreVote => "pre-vote",
        MsgRequestPreVoteResponse => "pre-vote-reply",
        MsgSnapshot => "snapshot",
        MsgHeartbeat => "heartbeat",
        MsgHeartbeatResponse => "heartbeat-reply",
        MsgTimeoutNow => "timeout-now",
        MsgReadIndex => "read-index",
        MsgReadIndexResp => "read-index-reply",
        MsgTransferLeader => "transfer",
        _ => "other",
    }
}

/// Passes the library's log lines to traces. Its debug lines would show its own random timeouts.
pub struct TraceLog;

impl slog::Drain for TraceLog {
    type Ok = ();
    type Err = slog::Never;

    fn log(&self, record: &slog::Record, _: &slog::OwnedKVList) -> Result<(), slog::Never> {
        if let Some(host) = Host::current().filter(|_| record.level() <= slog::Level::Info) {
            host.log(record.msg());
        }
        Ok(())
    }
}
