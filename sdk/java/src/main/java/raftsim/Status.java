package raftsim;

import java.util.ArrayList;
import java.util.List;

/**
 * The state of a node in memory. Set the values up to the declared level; the others are 0. Each
 * method returns this status.
 */
public final class Status {
    Role role;
    long commit;
    long base;
    long last;
    private long term;
    private int vote;
    private int leader;
    private long baseTerm;
    private Members members = Members.NONE;
    private int transfer;
    private final List<Long> match = new ArrayList<>();
    private final List<Long> next = new ArrayList<>();
    private boolean isRecovering;

    /** Level 1. */
    public Status role(Role role) {
        this.role = role;
        return this;
    }

    /** Level 1. */
    public Status term(long term) {
        this.term = term;
        return this;
    }

    /** Level 1: the vote in this term. */
    public Status vote(int vote) {
        this.vote = vote;
        return this;
    }

    /** Level 1: the leader of this term. */
    public Status leader(int leader) {
        this.leader = leader;
        return this;
    }

    /** Level 2: the commit index. */
    public Status commit(long index) {
        commit = index;
        return this;
    }

    /** Level 2: the entry before the first one of the log. */
    public Status base(long index, long term) {
        base = index;
        baseTerm = term;
        return this;
    }

    /** Level 2: the index of the last entry. */
    public Status last(long index) {
        last = index;
        return this;
    }

    /** The configuration in force; needed only with {@code MEMBERSHIP}. */
    public Status members(Members members) {
        this.members = members;
        return this;
    }

    /** Level 3: the target of a leadership transfer. */
    public Status transfer(int target) {
        transfer = target;
        return this;
    }

    /** Level 3: a leader's match index of one peer. */
    public Status match(int peer, long index) {
        set(match, peer, index);
        return this;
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

    JsonWriter json() {
        JsonWriter json = new JsonWriter().put("role", role).putUnlessZero("term", term)
                .putUnlessZero("vote", vote).putUnlessZero("leader", leader)
                .putUnlessZero("commit", commit).putUnlessZero("base", base)
                .putUnlessZero("base_term", baseTerm).putUnlessZero("last", last)
                .put("members", members.json()).putUnlessZero("transfer", transfer);
        if (!match.isEmpty()) {
            json.put("match", match);
        }
        if (!next.isEmpty()) {
            json.put("next", next);
        }
        if (isRecovering) {
            json.put("is_recovering", true);
        }
        return json;
    }

    private static void set(List<Long> indexes, int peer, long index) {
        while (indexes.size() <= peer) {
            indexes.add(0L);
        }
        indexes.set(peer, index);
    }
}
