//! Describes a node to raftsim's checks. The library publishes its metrics only when it is idle, so
//! they count only where they agree with what it has passed to the store.
use crate::{store::State, Raft};
use openraft::{EntryPayload, Membership, ServerState};
use raftsim::{Entry, Members, NodeSet, Role, Status};

pub fn status(raft: &Raft, state: &State) -> Status {
    let (metrics, data) = (raft.metrics(), raft.data_metrics());
    let (metrics, vote) = (metrics.borrow(), state.vote);
    let (term, is_own) = (vote.leader_id.term, vote.leader_id.voted_for == Some(metrics.id));
    let has_vote = metrics.vote == vote && metrics.current_term == term;
    let has_quit = has_vote && matches!(metrics.state, ServerState::Follower | ServerState::Learner);
    let (base, snapshot) = (state.purged.unwrap_or_default(), state.snapshot.as_ref().map(|(meta, _)| meta));
    let mut status = Status {
        role: match vote.committed {
            _ if !is_own || has_quit => Role::Follower,
            false => Role::Candidate,
            true => Role::Leader,
        },
        term,
        vote: state.candidate.filter(|&id| id == metrics.id || !state.is_vote_unsent).unwrap_or(0),
        leader: vote.leader_id.voted_for.filter(|_| vote.committed && !(is_own && has_quit)).unwrap_or(0),
        commit: state.commit.max(snapshot.and_then(|meta| meta.last_log_id)).map_or(0, |id| id.index),
        base: base.index,
        base_term: base.leader_id.term,
        last: state.last().map_or(0, |id| id.index),
        members: members(metrics.membership_config.membership()),
        ..Status::default()
    };
    if data.borrow().last_log != state.last() {
        let logged = state.log.values().rev().map(entry).find(|e| !e.members.voters.is_empty());
        let saved = snapshot.map(|meta| members(meta.last_membership.membership()));
        status.members = logged.map(|entry| entry.members).or(saved).unwrap_or_default();
    }
    for (&id, matched) in metrics.replication.iter().flatten().filter(|_| has_vote) {
        status.match_index[id as usize] = matched.map_or(0, |id| id.index);
    }
    status
}

pub fn entry(entry: &crate::Entry) -> Entry {
    let term = entry.log_id.leader_id.term;
    match &entry.payload {
        EntryPayload::Blank => Entry::new(term, &[]),
        EntryPayload::Normal(command) => Entry::new(term, command),
        EntryPayload::Membership(m) => Entry { term, command: 0, members: members(m) },
    }
}

pub fn members(membership: &Membership<u32, ()>) -> Members {
    let mut sets = membership.get_joint_config().iter().rev().map(|set| set.iter().copied().collect::<NodeSet>());
    let (voters, outgoing) = (sets.next().unwrap_or_default(), sets.next().unwrap_or_default());
    Members { voters, outgoing, learners: membership.learner_ids().collect() }
}
