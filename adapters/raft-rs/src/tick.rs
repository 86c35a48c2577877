//! What a server does periodically: it ticks the library, and adjusts it while it runs.
use crate::options::{ELECTION_TICKS, TICK};
use crate::{Server, TICK_TIMER, report};
use raft::StateRole::Leader;
use raft::prelude::*;
use raftsim::NodeId;

impl Server {
    pub fn tick(&mut self) {
        self.host.set_timer(TICK_TIMER, TICK);
        if self.is_disk_hung() {
            return self.host.exit();
        }
        // In term 0 the library would panic when it refuses a pre-vote because of its priority.
        if self.options.priorities && self.node.raft.term > 0 {
            self.node.set_priority((self.node.raft.id % 3) as i64);
        }
        if self.node.store().is_snapshot_wanted.take() {
            self.node.mut_store().compact();
        }
        self.report_snapshots();
        if self.node.raft.state == Leader {
            self.adjust_replication();
            self.leave_explicit_joint();
        }
        self.heard = Default::default();

        // The library draws its election timeout from a source that cannot be seeded, so replace it.
        if self.node.raft.election_elapsed == 0 {
            let ticks = u64::from(ELECTION_TICKS);
            self.timeout = self.host.random_in(ticks..=2 * ticks - 1) as usize;
        }
        self.node.raft.set_randomized_election_timeout(self.timeout);
        self.node.tick();
    }

    fn adjust_replication(&mut self) {
        let members = report::members(&self.node.store().conf).all();
        if self.options.group_commit {
            // It is off after half of the ticks, because the live quorum may lie within one group.
            let groups =
                Vec::from_iter(members.iter().map(|id| (id.into(), u64::from(id % 2 + 1))));
            self.node.raft.assign_commit_groups(&groups);
            self.node.raft.enable_group_commit(self.host.random_in(0..=1) == 0);
        }
        let own_id = self.node.raft.id;
        for id in members.iter().filter(|&id| u64::from(id) != own_id) {
            if self.options.report_unreachable && !self.heard.contains(id) {
                self.node.report_unreachable(id.into());
            }
            if self.options.resize_inflights {
                let capacity = self.host.random_in(1..=self.node.raft.max_inflight as u64);
                self.node.raft.adjust_max_inflight_msgs(id.into(), capacity as usize);
                self.node.raft.maybe_free_inflight_buffers();
            }
            if self.options.close_inflights && self.host.random_in(0..=3) == 0 {
                self.node.raft.adjust_max_inflight_msgs(id.into(), 0);
                self.closed.insert(id);
            }
        }
    }

    /// A window stays closed only until the peer's next packet, so the peer need not wait for a
    /// later heartbeat. The library does not resume by itself.
    pub fn reopen_window(&mut self, id: NodeId) {
        if self.closed.contains(id) {
            self.closed.remove(id);
            let raft = &mut self.node.raft;
            raft.adjust_max_inflight_msgs(id.into(), raft.max_inflight);
            let last = raft.raft_log.last_index();
            if raft.state == Leader && raft.prs().get(id.into()).is_some_and(|p| p.matched < last) {
                raft.send_append(id.into());
            }
        }
    }

    /// If the library drops the proposal, as during a leadership transfer, the next tick repeats it.
    fn leave_explicit_joint(&mut self) {
        let conf = &self.node.store().conf;
        let is_explicit = !conf.voters_outgoing.is_empty() && !conf.auto_leave;
        if is_explicit
            && !self.node.raft.has_pending_conf()
            && let Err(error) = self.node.propose_conf_change(vec![], ConfChangeV2::default())
        {
            self.host.log(error);
        }
    }
}
