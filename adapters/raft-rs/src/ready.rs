//! Carries out each `Ready`: it writes, sends and applies, in either of the two documented ways.
use crate::options::{ELECTION_TICKS, SnapshotReport};
use crate::{APPLY_TIMER, READY_TIMER, Server, report};
use protobuf::Message as _;
use raft::StateRole::Leader;
use raft::prelude::*;
use raftsim::{CommandHeader, NodeId, NodeSet, Outcome, Promise};
use std::collections::VecDeque;
use std::mem::{replace, take};

type Packets = Vec<(Option<Promise>, Message)>;

/// The work that the server has put off.
#[derive(Default)]
pub struct Pending {
    is_ready_timer_set: bool,
    is_apply_timer_set: bool,
    unsynced: VecDeque<(u64, Packets)>, // The number of each Ready, and what waits for it.
    hung_ticks: u32,                    // The ticks for which none of them has become durable.
    committed: Vec<Entry>,              // Those that are not applied yet.
    reads: Vec<ReadState>,              // Those whose entries are not applied yet.
    snapshots: NodeSet,                 // The receivers of those that are not reported yet.
}

impl Server {
    /// With a delay, one `Ready` holds the results of several events.
    pub fn schedule_readys(&mut self) {
        if self.options.ready_delay.is_zero() {
            self.handle_readys();
        } else if self.node.has_ready() && !replace(&mut self.pending.is_ready_timer_set, true) {
            self.host.set_timer(READY_TIMER, self.options.ready_delay);
        }
    }

    pub fn handle_readys(&mut self) {
        self.pending.is_ready_timer_set = false;
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            self.node.mut_store().save(&ready);
            if !ready.snapshot().is_empty() {
                self.pending.committed.clear();
            }
            self.pending.committed.extend(ready.take_committed_entries());
            self.pending.reads.extend(ready.take_read_states());
            if self.options.async_writes {
                self.advance_async(ready);
            } else {
                self.advance_blocking(ready);
            }
            self.schedule_apply();
            if self.options.snapshot_report == SnapshotReport::FinishAtOnce {
                self.report_snapshots();
            }
        }
        self.serve_reads();
    }

    fn advance_blocking(&mut self, mut ready: Ready) {
        self.send(self.with_promises(ready.take_messages()));
        if ready.must_sync() {
            self.node.store().disk.sync().expect("sync");
        }
        self.send(self.with_promises(ready.take_persisted_messages()));
        let mut light = if self.options.apply_delay.is_zero() {
            self.apply_committed();
            self.node.advance(ready)
        } else {
            self.node.advance_append(ready)
        };
        if let Some(commit) = light.commit_index() {
            self.node.mut_store().save_commit(commit);
        }
        self.send(self.with_promises(light.take_messages()));
        self.pending.committed.extend(light.take_committed_entries());
    }

    fn advance_async(&mut self, mut ready: Ready) {
        let (number, must_sync) = (ready.number(), ready.must_sync());
        let now = self.with_promises(ready.take_messages());
        let later = self.with_promises(ready.take_persisted_messages());
        self.node.advance_append_async(ready);
        // A Ready that needs no sync is complete together with the one before it.
        match self.pending.unsynced.back_mut() {
            Some((_, packets)) if !must_sync => packets.extend(later),
            _ => self.pending.unsynced.push_back((number, later)),
        }
        if must_sync {
            self.node.store().disk.sync_async(number).expect("sync");
        } else if self.pending.unsynced.back().is_some_and(|(last, _)| *last == number) {
            self.complete(number);
        }
        self.send(now);
    }

    /// The asynchronous writes up to this `Ready` are durable.
    pub fn complete(&mut self, number: u64) {
        self.pending.hung_ticks = 0;
        self.node.on_persist_ready(number);
        self.advance_apply();
        let unsynced = &mut self.pending.unsynced;
        let count = unsynced.partition_point(|(other, _)| *other <= number);
        let packets = unsynced.drain(..count).flat_map(|(_, packets)| packets).collect();
        self.send(packets);
    }

    /// A watchdog, which each tick calls. The library keeps sending heartbeats however long an
    /// asynchronous write takes, so only the server can end such a leadership.
    pub fn is_disk_hung(&mut self) -> bool {
        const HUNG_TICKS_MAX: u32 = 8 * ELECTION_TICKS;
        self.pending.hung_ticks += u32::from(!self.pending.unsynced.is_empty());
        self.pending.hung_ticks > HUNG_TICKS_MAX
    }

    fn with_promises(&self, messages: Vec<Message>) -> Packets {
        messages.into_iter().map(|m| (report::promise(&self.node.raft, &m), m)).collect()
    }

    fn send(&mut self, packets: Packets) {
        for (promise, m) in packets {
            let Message { term, log_term, index, commit, reject, .. } = m;
            let (name, count) = (report::name(m.msg_type), m.entries.len());
            self.host.send_with_promise(
                m.to as NodeId,
                &m.write_to_bytes().expect("encode"),
                format_args!("{name} {log_term}/{index} term {term} entries {count} commit {commit} rejected {reject}"),
                promise,
            );
            if m.msg_type == MessageType::MsgSnapshot {
                self.pending.snapshots.insert(m.to as NodeId);
            }
        }
    }

    /// Either report may be wrong, as that of a real transport. The peer's next reply corrects it.
    pub fn report_snapshots(&mut self) {
        let status = match self.options.snapshot_report {
            SnapshotReport::FailureAtTick => SnapshotStatus::Failure,
            _ => SnapshotStatus::Finish,
        };
        for id in take(&mut self.pending.snapshots).iter() {
            self.node.report_snapshot(id.into(), status);
        }
    }

    fn schedule_apply(&mut self) {
        let pending = &mut self.pending;
        if self.options.apply_delay.is_zero() {
            self.apply_committed();
        } else if !pending.committed.is_empty() && !replace(&mut pending.is_apply_timer_set, true) {
            self.host.set_timer(APPLY_TIMER, self.options.apply_delay);
        }
        self.advance_apply();
    }

    pub fn apply_late(&mut self) {
        self.pending.is_apply_timer_set = false;
        // The library already uses the configuration of a snapshot that awaits its Ready, so older
        // changes must not be applied. That Ready discards these entries.
        if self.node.snap().is_none() {
            self.apply_committed();
            self.advance_apply();
            self.serve_reads();
        }
    }

    fn apply_committed(&mut self) {
        take(&mut self.pending.committed).iter().for_each(|entry| self.apply(entry));
    }

    fn apply(&mut self, entry: &Entry) {
        if let Some(change) = report::change_of(entry) {
            self.node.mut_store().conf = self.node.apply_conf_change(&change).expect("a change");
            // The library leaves it to the server to depose a leader that is no longer a voter.
            let (raft, term) = (&self.node.raft, self.node.raft.term);
            if raft.state == Leader && !raft.promotable() {
                self.node.raft.become_follower(term, raft::INVALID_ID);
            }
        } else if let Some(command) = CommandHeader::parse(&entry.data) {
            self.host.apply(entry.index, &entry.data);
            if self.proposals.remove(&command.id) {
                self.host.reply(command.id, Outcome::Ok);
            }
        }
        self.node.mut_store().applied = entry.index;
    }

    /// The library does not accept a snapshot as applied before it is durable.
    fn advance_apply(&mut self) {
        let (applied, log) = (self.node.store().applied, &self.node.raft.raft_log);
        if log.applied < applied && applied <= log.persisted {
            self.node.advance_apply_to(applied);
        }
    }

    fn serve_reads(&mut self) {
        let applied = self.node.store().applied;
        let outcome = if self.options.lease_reads { Outcome::ByLease } else { Outcome::Ok };
        for read in self.pending.reads.extract_if(.., |read| read.index <= applied) {
            let request = u64::from_le_bytes(read.request_ctx.try_into().expect("a request"));
            self.host.reply_read(request, outcome, read.index);
        }
    }
}
