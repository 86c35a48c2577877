package raftsim;

/**
 * A Raft node. Anything that a method throws is a finding.
 *
 * <p>A node may crash between any two calls to its host. It then gets {@link #stop}, and a new one
 * is started on the files that survived.
 */
public interface Node {
    /** Starts nodes; usually a constructor. */
    @FunctionalInterface
    interface Factory {
        /** Returns a node that has recovered from its files. The state machine is empty. */
        Node start(Host host, Config config) throws Exception;
    }

    /** Handles a packet. */
    void receive(int from, byte[] packet) throws Exception;

    /** Handles a timer of {@link Host#setTimer}. */
    default void timer(long timer) throws Exception {
        throw new UnsupportedOperationException("setTimer needs Node.timer");
    }

    /** Replicates a command, which starts with a {@link CommandHeader} whose id is the request. */
    void propose(long request, byte[] command) throws Exception;

    /** From level 1: returns the state in memory. It is called after every event. */
    default Status status() throws Exception {
        throw new UnsupportedOperationException("the declared level needs Node.status");
    }

    /** From level 2: returns an entry between {@code base + 1} and {@code last} of the status. */
    default Entry entry(long index) throws Exception {
        throw new UnsupportedOperationException("the declared level needs Node.entry");
    }

    /** This {@link HostFile#syncAsync} and all earlier ones are complete. */
    default void synced(long token) throws Exception {
        throw new UnsupportedOperationException("syncAsync needs Node.synced");
    }

    /** With {@code SNAPSHOTS}: takes a snapshot now, if that is possible. */
    default void compact() throws Exception {}

    /** With {@code READS}: starts a linearizable read. */
    default void read(long request) throws Exception {
        throw new UnsupportedOperationException("READS needs Node.read");
    }

    /** With {@code SESSIONS}: opens a client session. */
    default void openSession(long request) throws Exception {
        throw new UnsupportedOperationException("SESSIONS needs Node.openSession");
    }

    /**
     * With {@code MEMBERSHIP}: starts a membership change. Without {@code ENDS_CHANGES}, only a
     * refusal needs a reply.
     */
    default void change(long request, Members wanted, boolean isJoint) throws Exception {
        throw new UnsupportedOperationException("MEMBERSHIP needs Node.change");
    }

    /**
     * With {@code TRANSFERS}: starts a leadership transfer. Without {@code ENDS_TRANSFERS}, only a
     * refusal needs a reply.
     */
    default void transfer(long request, int target) throws Exception {
        throw new UnsupportedOperationException("TRANSFERS needs Node.transfer");
    }

    /**
     * With {@code TASKS}: says where the tasks wait, for the report of a liveness failure. It must
     * not call the host.
     */
    default String stacks() throws Exception {
        return "";
    }

    /** Frees what the garbage collector cannot. The host ignores all calls. */
    default void stop() throws Exception {}
}
