package raftsim;

import java.util.ArrayList;
import java.util.List;

/**
 * The state of a node in memory. Set the values up to the declared level; the others are 0. Each
 * method returns this status.
 */
public final class Status {
    final JsonObject json = new JsonObject();
    long base;
    long last;
    private final List<Long> match = new ArrayList<>();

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
        while (match.size() <= peer) {
            match.add(0L);
        }
        match.set(peer, index);
        return put("match", match);
    }

    private Status put(String name, Object value) {
        json.put(name, value);
        return this;
    }
}
