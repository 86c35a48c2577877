package sample;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import raftsim.Config;
import raftsim.Role;

/**
 * A sample Raft to replace with your own: elections and replication, as in section 5 of the Raft
 * paper. It has a thread for the election timer, one for each peer, and one that applies commands.
 * Its monitor guards all state, and is held during a sync, but not during a call of a peer.
 */
final class Raft {
    /** A consistent view of the state in memory. */
    record View(Role role, long term, int vote, int leader, long commit, long last) {}

    private interface Loop {
        void run() throws IOException, InterruptedException;
    }

    /** What a candidate or a leader knows of a peer in its term. */
    private static final class Progress {
        long next;
        long match;
        long sendAt = System.nanoTime();
    }

    private final Config config;
    private final Messages.Transport transport;
    private final Storage storage;
    private final Applier applier;
    private final Map<Integer, Progress> peers = new HashMap<>();
    private final Set<Integer> asked = new HashSet<>(); // A candidate asks each peer once.
    private int votes;
    private Role role = Role.FOLLOWER;
    private int leader;
    private long commit;
    private long electionAt;

    Raft(Config config, Path directory, Messages.Transport transport,
            ObjLongConsumer<byte[]> machine) throws IOException {
        this.config = config;
        this.transport = transport;
        storage = new Storage(directory);
        applier = new Applier(this, machine);
    }

    synchronized void start() {
        resetElectionTimer();
        spawn("applier", applier::run);
        if (!config.voters().contains(config.id())) {
            return;
        }
        spawn("election timer", this::runElectionTimer);
        for (int peer : config.voters()) {
            if (peer != config.id()) {
                peers.put(peer, new Progress());
                spawn("peer " + peer, () -> runPeer(peer));
            }
        }
    }

    private static void spawn(String name, Loop loop) {
        new Thread(() -> {
            try {
                loop.run();
            } catch (IOException | InterruptedException error) {
                throw new IllegalStateException(error);
            }
        }, name).start();
    }

    synchronized View view() {
        return new View(role, storage.term(), storage.vote(), leader, commit, storage.last());
    }

    synchronized Messages.LogEntry entry(long index) {
        return storage.entry(index);
    }

    /** Returns false if this server is not the leader. */
    boolean propose(byte[] command) throws IOException {
        synchronized (this) {
            if (role != Role.LEADER) {
                return false;
            }
            long prev = storage.last();
            storage.saveEntries(prev, List.of(new Messages.LogEntry(storage.term(), command)));
            advanceCommit();
            notifyAll();
            return true;
        }
    }

    // ---- requests of peers ----

    synchronized Messages.Reply serve(int from, Messages.Request request) throws IOException {
        observeTerm(request.term());
        if (request.term() < storage.term()) {
            return reply(false, 0);
        }
        return request instanceof Messages.Vote vote ? onVote(from, vote)
                : onAppend(from, (Messages.Append) request);
    }

    private Messages.Reply onVote(int candidate, Messages.Vote request) throws IOException {
        long lastTerm = storage.termAt(storage.last());
        boolean isUpToDate = request.lastTerm() > lastTerm
                || request.lastTerm() == lastTerm && request.last() >= storage.last();
        if (isUpToDate && storage.vote() == 0) {
            storage.saveVote(storage.term(), candidate);
            resetElectionTimer();
        }
        return reply(storage.vote() == candidate, 0);
    }

    private Messages.Reply onAppend(int from, Messages.Append request) throws IOException {
        role = Role.FOLLOWER;
        leader = from;
        resetElectionTimer();
        long prev = request.prev();
        if (prev > storage.last() || storage.termAt(prev) != request.prevTerm()) {
            return reply(false, prev > storage.last() ? storage.last() : commit);
        }
        List<Messages.LogEntry> entries = request.entries();
        int known = 0;
        while (known < entries.size() && prev + known < storage.last()
                && storage.termAt(prev + known + 1) == entries.get(known).term()) {
            known++;
        }
        if (known < entries.size()) {
            storage.saveEntries(prev + known, entries.subList(known, entries.size()));
            resetElectionTimer();
        }
        commitUpTo(Math.min(request.commit(), prev + entries.size()));
        return reply(true, prev + entries.size());
    }

    private Messages.Reply reply(boolean accepted, long index) {
        return new Messages.Reply(storage.term(), accepted, index);
    }

    private void observeTerm(long term) throws IOException {
        if (term > storage.term()) {
            if (role == Role.LEADER) {
                resetElectionTimer();
            }
            role = Role.FOLLOWER;
            leader = 0;
            storage.saveVote(term, 0);
        }
    }

    // ---- elections ----

    private void resetElectionTimer() {
        electionAt = System.nanoTime() + ThreadLocalRandom.current()
                .nextLong(config.electionMin().toNanos(), config.electionMax().toNanos() + 1);
    }

    private synchronized void runElectionTimer() throws IOException, InterruptedException {
        while (true) {
            long left = electionAt - System.nanoTime();
            if (left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } else if (role == Role.LEADER) {
                resetElectionTimer();
            } else {
                startElection();
            }
        }
    }

    private void startElection() throws IOException {
        role = Role.CANDIDATE;
        leader = 0;
        storage.saveVote(storage.term() + 1, config.id());
        resetElectionTimer();
        asked.clear();
        votes = 0;
        countVote();
        notifyAll();
    }

    private void countVote() throws IOException {
        if (++votes > config.voters().size() / 2) {
            role = Role.LEADER;
            leader = config.id();
            peers.replaceAll((peer, old) -> new Progress());
            peers.values().forEach(progress -> progress.next = storage.last() + 1);
            propose(new byte[0]); // Only an entry of its own term lets a leader commit (5.4.2).
        }
    }

    // ---- requests to a peer ----

    private void runPeer(int peer) throws IOException, InterruptedException {
        while (true) {
            Messages.Request request = awaitRequest(peer);
            Messages.Reply reply = transport.call(peer, request);
            if (reply != null) {
                onReply(peer, request, reply);
            }
        }
    }

    private synchronized Messages.Request awaitRequest(int peer) throws InterruptedException {
        while (true) {
            Progress progress = peers.get(peer);
            long left = progress.sendAt - System.nanoTime();
            if (role == Role.CANDIDATE && asked.add(peer)) {
                long last = storage.last();
                return new Messages.Vote(storage.term(), last, storage.termAt(last));
            } else if (role != Role.LEADER) {
                wait();
            } else if (progress.next > storage.last() && left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } else {
                progress.sendAt = System.nanoTime() + config.heartbeat().toNanos();
                long prev = progress.next - 1;
                return new Messages.Append(storage.term(), prev, storage.termAt(prev), commit,
                        storage.entriesAfter(prev, config.window()));
            }
        }
    }

    private synchronized void onReply(int peer, Messages.Request request, Messages.Reply reply)
            throws IOException {
        observeTerm(reply.term());
        if (request.term() != storage.term()) {
            return;
        }
        if (request instanceof Messages.Vote && role == Role.CANDIDATE) {
            if (reply.accepted()) {
                countVote();
            }
        } else if (request instanceof Messages.Append) {
            Progress progress = peers.get(peer);
            progress.next = reply.index() + 1;
            if (reply.accepted()) {
                progress.match = reply.index();
                advanceCommit();
            }
        }
    }

    private void advanceCommit() {
        for (long index = storage.last(); index > commit; index--) {
            long wanted = index;
            long copies = 1 + peers.values().stream().filter(peer -> peer.match >= wanted).count();
            if (copies > config.voters().size() / 2 && storage.termAt(index) == storage.term()) {
                commitUpTo(index);
            }
        }
    }

    private void commitUpTo(long index) {
        if (index > commit) {
            commit = index;
            applier.commit(index);
        }
    }
}
