package sample;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import raftsim.CommandHeader;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.Entry;
import raftsim.Host;
import raftsim.Node;
import raftsim.Outcome;
import raftsim.Raftsim;
import raftsim.RecordLog;
import raftsim.Role;
import raftsim.Status;

/**
 * A sample Raft to replace with your own: elections, replication and snapshots, as in sections 5
 * and 7 of the Raft paper. Every change of durable state is synced before the next packet leaves.
 */
public final class Raft implements Node {
    /** The heartbeat timer of a leader, and the election timer of any other node. */
    private static final long TIMER = 0;

    private final Host host;
    private final Config config;
    private final RecordLog disk;
    private final List<Integer> peers;

    // Durable.
    private long term;
    private int vote;
    private Wire.Snapshot snapshot = new Wire.Snapshot(0, 0, new byte[0]);
    private final List<Wire.LogEntry> log = new ArrayList<>(); // The entries after the snapshot.

    private Role role = Role.FOLLOWER;
    private int leader;
    private long commit; // The entries up to here are also applied.
    private final Set<Integer> votes = new TreeSet<>(); // Of a candidate.
    private final Map<Integer, Long> next = new TreeMap<>(); // Of a leader: the entry to send.
    private final Map<Integer, Long> match = new TreeMap<>(); // The last acknowledged entry.
    private final Set<Long> requests = new TreeSet<>(); // Those that wait for a reply.

    /** Serves raftsim; node.sh starts this program. */
    public static void main(String[] arguments) throws IOException {
        // A failed file call is a panic, which ends the process before it sends anything.
        Declaration declared = Declaration.level(2).capabilities(
                Declaration.Capability.SNAPSHOTS, Declaration.Capability.PROMPT_REPLICATION,
                Declaration.Capability.STRICT_NAMES, Declaration.Capability.GARBAGE,
                Declaration.Capability.FILE_ERRORS, Declaration.Capability.TIMER_RESETS);
        Raftsim.serve(declared, Raft::new);
    }

    private Raft(Host host, Config config) throws IOException {
        this.host = host;
        this.config = config;
        peers = config.voters().stream().filter(id -> id != config.id()).toList();
        RecordLog.Opened opened = RecordLog.open(host, "raft.log");
        disk = opened.log();
        for (byte[] record : opened.records()) {
            Wire.Packet packet = Wire.decode(record);
            if (packet.message() instanceof Wire.SavedVote saved) {
                term = packet.term();
                vote = saved.vote();
            } else if (packet.message() instanceof Wire.Append append) {
                put(append.prev(), append.entries());
            } else {
                restore((Wire.Snapshot) packet.message());
            }
        }
        restartElectionTimer();
    }

    // ---- events ----

    @Override
    public void timer(long timer) throws IOException {
        if (role == Role.LEADER) {
            broadcast();
        } else if (config.voters().contains(config.id())) {
            startElection();
        }
    }

    @Override
    public void propose(long request, byte[] command) throws IOException {
        if (role == Role.LEADER) {
            requests.add(request);
            replicate(command);
        } else {
            host.reply(request, Outcome.REFUSED, leader);
        }
    }

    @Override
    public void receive(int from, byte[] bytes) throws IOException {
        Wire.Packet packet = Wire.decode(bytes);
        Wire.Message message = packet.message();
        if (packet.term() > term) {
            enterTerm(packet.term(), 0);
        }
        if (packet.term() < term) {
            // A reply makes the sender of an outdated request adopt this node's term (5.1).
            if (message instanceof Wire.Vote) {
                send(from, new Wire.VoteReply(false));
            } else if (message instanceof Wire.Append || message instanceof Wire.Snapshot) {
                send(from, new Wire.AppendReply(false, last()));
            }
        } else if (message instanceof Wire.Vote request) {
            onVote(from, request);
        } else if (message instanceof Wire.VoteReply reply && reply.granted()) {
            countVote(from);
        } else if (message instanceof Wire.Append append) {
            follow(from);
            send(from, onAppend(append));
        } else if (message instanceof Wire.Snapshot received) {
            follow(from);
            onSnapshot(received);
            send(from, new Wire.AppendReply(true, commit));
        } else if (message instanceof Wire.AppendReply reply && role == Role.LEADER) {
            onAppendReply(from, reply);
        }
    }

    @Override
    public void compact() throws IOException {
        if (commit > snapshot.index()) {
            Wire.Snapshot taken = new Wire.Snapshot(commit, termAt(commit), host.snapshot());
            entries(snapshot.index(), commit).clear();
            snapshot = taken;
            rewriteDisk();
        }
    }

    @Override
    public Status status() {
        return new Status().role(role).term(term).vote(vote).leader(leader)
                .commit(commit).base(snapshot.index(), snapshot.term()).last(last());
    }

    @Override
    public Entry entry(long index) {
        return Entry.of(termAt(index), at(index).command());
    }

    // ---- elections (5.2) ----

    private void restartElectionTimer() {
        long min = config.electionMin().toNanos();
        long max = config.electionMax().toNanos();
        host.setTimer(TIMER, Duration.ofNanos(host.random().nextLong(min, max + 1)));
    }

    private void enterTerm(long newTerm, int newVote) throws IOException {
        if (role == Role.LEADER) {
            restartElectionTimer();
            requests.forEach(request -> host.reply(request, Outcome.UNKNOWN));
            requests.clear();
        }
        role = Role.FOLLOWER;
        leader = 0;
        term = newTerm;
        saveVote(newVote);
    }

    private void startElection() throws IOException {
        enterTerm(term + 1, config.id());
        role = Role.CANDIDATE;
        votes.clear();
        restartElectionTimer();
        peers.forEach(peer -> send(peer, new Wire.Vote(last(), termAt(last()))));
        countVote(config.id());
    }

    private void onVote(int candidate, Wire.Vote request) throws IOException {
        boolean isUpToDate = request.lastTerm() > termAt(last()) // 5.4.1
                || (request.lastTerm() == termAt(last()) && request.last() >= last());
        boolean granted = isUpToDate && (vote == 0 || vote == candidate);
        if (granted) {
            saveVote(candidate);
            restartElectionTimer();
        }
        send(candidate, new Wire.VoteReply(granted));
    }

    private void countVote(int voter) throws IOException {
        votes.add(voter);
        if (role == Role.CANDIDATE && votes.size() > config.voters().size() / 2) {
            role = Role.LEADER;
            leader = config.id();
            for (int peer : peers) {
                next.put(peer, last() + 1);
                match.put(peer, 0L);
            }
            replicate(new byte[0]); // This no-op commits the entries of earlier terms (8).
        }
    }

    // ---- replication: the leader (5.3) ----

    private void replicate(byte[] command) throws IOException {
        saveEntries(last(), List.of(new Wire.LogEntry(term, command)));
        advanceCommit();
        broadcast();
    }

    private void broadcast() {
        peers.forEach(this::sendEntries);
        host.setTimer(TIMER, config.heartbeat());
    }

    private void sendEntries(int peer) {
        long prev = next.get(peer) - 1;
        if (prev < snapshot.index()) {
            send(peer, snapshot);
            next.put(peer, snapshot.index() + 1);
        } else {
            long sent = Math.min(last(), prev + config.batchMax());
            send(peer, new Wire.Append(prev, termAt(prev), commit, entries(prev, sent)));
            next.put(peer, sent + 1);
        }
    }

    private void onAppendReply(int peer, Wire.AppendReply reply) {
        if (reply.accepted()) {
            match.merge(peer, reply.index(), Math::max);
        } else {
            next.merge(peer, reply.index() + 1, Math::min);
        }
        next.merge(peer, match.get(peer) + 1, Math::max);
        advanceCommit();
        if (next.get(peer) <= last()) {
            sendEntries(peer);
        }
    }

    private void advanceCommit() {
        List<Long> matched = new ArrayList<>(match.values());
        matched.add(last());
        matched.sort(null);
        long index = matched.get((matched.size() - 1) / 2); // A majority has this entry.
        // "Raft never commits log entries from previous terms by counting replicas" (5.4.2).
        if (index > commit && termAt(index) == term) {
            commitUpTo(index);
        }
    }

    private void commitUpTo(long index) {
        while (commit < index) {
            byte[] command = at(++commit).command();
            if (command.length > 0) {
                host.apply(commit, command);
                long request = CommandHeader.parse(command).id();
                if (requests.remove(request)) {
                    host.reply(request, Outcome.OK);
                }
            }
        }
    }

    // ---- replication: a follower (5.3, 7) ----

    private void follow(int sender) {
        role = Role.FOLLOWER;
        leader = sender;
        restartElectionTimer();
    }

    private Wire.AppendReply onAppend(Wire.Append append) throws IOException {
        long prev = append.prev();
        if (prev < snapshot.index()) {
            return new Wire.AppendReply(true, commit); // Every leader has the committed entries.
        }
        if (!has(prev, append.prevTerm())) {
            return new Wire.AppendReply(false, prev > last() ? last() : commit);
        }
        // Only a conflict removes entries, because this packet may be an old one.
        List<Wire.LogEntry> entries = append.entries();
        int known = 0;
        while (known < entries.size() && has(prev + known + 1, entries.get(known).term())) {
            known++;
        }
        if (known < entries.size()) {
            saveEntries(prev + known, entries.subList(known, entries.size()));
        }
        commitUpTo(Math.min(append.commit(), prev + entries.size()));
        return new Wire.AppendReply(true, prev + entries.size());
    }

    private void onSnapshot(Wire.Snapshot received) throws IOException {
        if (received.index() > commit) {
            boolean keepsSuffix = has(received.index(), received.term());
            entries(snapshot.index(), keepsSuffix ? received.index() : last()).clear();
            restore(received);
            rewriteDisk();
        }
    }

    private void restore(Wire.Snapshot restored) {
        host.restore(restored.index(), restored.state());
        snapshot = restored;
        commit = restored.index();
    }

    // ---- the disk ----

    private void saveVote(int candidate) throws IOException {
        vote = candidate;
        disk.append(record(new Wire.SavedVote(vote)));
        disk.sync();
    }

    private void saveEntries(long prev, List<Wire.LogEntry> entries) throws IOException {
        put(prev, entries);
        disk.append(record(new Wire.Append(prev, 0, 0, entries)));
        disk.sync();
    }

    private void rewriteDisk() throws IOException {
        disk.rewrite(List.of(record(new Wire.SavedVote(vote)), record(snapshot),
                record(new Wire.Append(snapshot.index(), 0, 0, log))));
    }

    private byte[] record(Wire.Message message) {
        return Wire.encode(new Wire.Packet(term, message));
    }

    // ---- the log in memory, and the network ----

    private void put(long prev, List<Wire.LogEntry> entries) {
        entries(prev, last()).clear();
        log.addAll(entries);
    }

    /** Returns a view of the entries from {@code prev + 1} to {@code end}. */
    private List<Wire.LogEntry> entries(long prev, long end) {
        return log.subList((int) (prev - snapshot.index()), (int) (end - snapshot.index()));
    }

    private Wire.LogEntry at(long index) {
        return log.get((int) (index - snapshot.index() - 1));
    }

    private long last() {
        return snapshot.index() + log.size();
    }

    private long termAt(long index) {
        return index == snapshot.index() ? snapshot.term() : at(index).term();
    }

    private boolean has(long index, long entryTerm) {
        return index <= last() && termAt(index) == entryTerm;
    }

    private void send(int to, Wire.Message message) {
        Wire.Packet packet = new Wire.Packet(term, message);
        host.send(to, Wire.encode(packet), packet);
    }
}
