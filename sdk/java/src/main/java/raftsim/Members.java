package raftsim;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * A configuration of the cluster. Its sets are immutable and sorted.
 *
 * @param voters the voters; in a joint configuration, the new ones
 * @param outgoing the old voters of a joint configuration
 * @param learners the members that do not vote
 */
public record Members(Set<Integer> voters, Set<Integer> outgoing, Set<Integer> learners) {
    /** No configuration. */
    public static final Members NONE = new Members(Set.of(), Set.of(), Set.of());

    /** Copies the sets. */
    public Members {
        voters = Collections.unmodifiableSet(new TreeSet<>(voters));
        outgoing = Collections.unmodifiableSet(new TreeSet<>(outgoing));
        learners = Collections.unmodifiableSet(new TreeSet<>(learners));
    }

    static Members of(JsonObject json) {
        return new Members(json.ids("voters"), json.ids("outgoing"), json.ids("learners"));
    }

    /** Returns null, which the protocol omits, for no configuration. */
    JsonWriter json() {
        if (voters.isEmpty() && outgoing.isEmpty() && learners.isEmpty()) {
            return null;
        }
        return new JsonWriter()
                .put("voters", voters).put("outgoing", outgoing).put("learners", learners);
    }
}
