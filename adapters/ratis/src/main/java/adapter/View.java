package adapter;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.function.CheckedSupplier;
import raftsim.Entry;
import raftsim.Members;
import raftsim.Role;
import raftsim.Status;

/** Reports the state of a server. raftsim's indexes are one higher than the library's. */
final class View {
    private final boolean hasPreVote;
    private RaftServer.Division server;
    private Object state;
    private Field vote;
    private AtomicReference<?> election;
    private int hiddenCalls;
    private long settledTerm; // The last term in which the server was seen in another role.
    private RaftConfiguration membersSource;
    private Members members;

    View(boolean hasPreVote) {
        this.hasPreVote = hasPreVote;
    }

    /** The library has no public access to its vote. */
    void attach(RaftServer.Division division) throws ReflectiveOperationException {
        server = division;
        state = Fields.get(division, "state");
        vote = Fields.of(state, "votedFor");
        election = Fields.get(Fields.get(division, "role"), "leaderElection");
        settledTerm = division.getInfo().getCurrentTerm();
    }

    /** Defers the status during a call that changes the log and the members under no one lock. */
    <T> T hide(CheckedSupplier<T, IOException> call) throws IOException {
        hiddenCalls++;
        try {
            return call.get();
        } finally {
            hiddenCalls--;
        }
    }

    /** Returns null to defer the status. */
    Status status() throws ReflectiveOperationException {
        // An election changes the term and the vote under a lock of its own, not the server's.
        Object running = election.get();
        Object lock = running == null ? server : Fields.get(running, "server");
        synchronized (lock) {
            return read();
        }
    }

    private Status read() throws ReflectiveOperationException {
        synchronized (server) {
            RaftLog log = server.getRaftLog();
            SnapshotInfo snapshot = server.getStateMachine().getLatestSnapshot();
            long base = snapshot == null ? 0 : snapshot.getIndex() + 1;
            DivisionInfo info = server.getInfo();
            // The state machine loads a received snapshot later, in its own thread. A server that
            // closes itself is about to exit.
            if (hiddenCalls > 0 || log.getSnapshotIndex() + 1 > base || !info.isAlive()) {
                return null;
            }
            TermIndex last = log.getLastEntryTermIndex();
            return new Status().role(role(info)).term(info.getCurrentTerm())
                    .vote(Peers.id((RaftPeerId) vote.get(state)))
                    .leader(Peers.id(info.getLeaderId()))
                    .commit(Math.max(base, log.getLastCommittedIndex() + 1))
                    .base(base, snapshot == null ? 0 : snapshot.getTerm())
                    .last(Math.max(base, last == null ? 0 : last.getIndex() + 1))
                    .members(members());
        }
    }

    /** The library has one role for both phases of an election. */
    private Role role(DivisionInfo info) throws ReflectiveOperationException {
        if (!info.isCandidate()) {
            settledTerm = info.getCurrentTerm();
            return info.isLeader() ? Role.LEADER : Role.FOLLOWER;
        }
        return info.getCurrentTerm() > settledTerm && server.getId().equals(vote.get(state))
                ? Role.CANDIDATE : hasPreVote ? Role.PRE_CANDIDATE : Role.FOLLOWER;
    }

    private Members members() {
        RaftConfiguration current = server.getRaftConf();
        if (membersSource != current) {
            members = new Members(Peers.ids(current.getCurrentPeers()),
                    Peers.ids(current.getPreviousPeers()), Set.of());
            membersSource = current;
        }
        return members;
    }

    Entry entry(long index) throws IOException {
        LogEntryProto entry = server.getRaftLog().get(index - 1);
        if (entry == null) {
            throw new IllegalStateException("the log has a gap at index " + index);
        }
        return describe(entry);
    }

    static Entry describe(LogEntryProto entry) {
        if (entry.hasConfigurationEntry()) {
            RaftConfigurationProto change = entry.getConfigurationEntry();
            return new Entry(entry.getTerm(), 0, new Members(Peers.ids(change.getPeersList()),
                    Peers.ids(change.getOldPeersList()), Set.of()));
        }
        return Entry.of(entry.getTerm(),
                entry.getStateMachineLogEntry().getLogData().toByteArray());
    }
}
