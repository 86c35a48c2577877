package raftsim;

import java.util.ArrayList;
import java.util.List;

/**
 * The state of a node in memory. Set the values up to the declared level; the others are 0. Each
 * method returns this status.
 */
public final class Status {
    long base;
    long last;
    private final JsonObject json = new JsonObject();
    private final List<Long> match = new ArrayList<>();
    private final List<Long> next = new ArrayList<>();
    private boolean isRecovering;

    /** Level 1. */
    public Status role(Role role) {
        return put("role", role);
    }

    /** Level 1. */
    public Status term(long term) {
        return put("term", term);
    }

    /** Level 1: the vote in this term. */
    public Status vote(int vote) {
        return put("vote", vote);
    }

    /** Level 1: the leader of this term. */
    public Status leader(int leader) {
        return put("leader", leader);
    }

    /** Level 2: the commit index. */
    public Status commit(long index) {
        return put("commit", index);
    }

    /** Level 2: the entry before the first one of the log. */
    public Status base(long index, long term) {
        base = index;
        return put("base", index).put("base_term", term);
    }

    /** Level 2: the index of the last entry. */
    public Status last(long index) {
        last = index;
        return put("last", index);
    }

    /** The configuration in force; needed only with {@code MEMBERSHIP}. */
    public Status members(Members members) {
        return put("members", members.json());
    }

    /** Level 3: the target of a leadership transfer. */
    public Status transfer(int target) {
        return put("transfer", target);
    }

    /** Level 3: a leader's match index of one peer. */
    public Status match(int peer, long index) {
        set(match, peer, index);
        return put("match", match);
    }

    /** With {@code NEXT_INDEXES}: a leader's next index for one peer. */
    public Status next(int peer, long index) {
        set(next, peer, index);
        return this;
    }

    /** With {@code RECOVERY}: whether the node has yet to get lost entries back. */
    public Status isRecovering(boolean value) {
        isRecovering = value;
        return this;
    }

    /** An older raftsim rejects the members of capabilities that it does not know. */
    JsonObject json(Declaration declaration) {
        if (declaration.has(Declaration.Capability.NEXT_INDEXES)) {
            put("next", next);
        }
        if (declaration.has(Declaration.Capability.RECOVERY)) {
            put("is_recovering", isRecovering);
        }
        return json;
    }

    private static void set(List<Long> indexes, int peer, long index) {
        while (indexes.size() <= peer) {
            indexes.add(0L);
        }
        indexes.set(peer, index);
    }

    private Status put(String name, Object value) {
        json.put(name, value);
        return this;
    }
}
