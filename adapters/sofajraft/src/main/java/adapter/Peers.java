package adapter;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import raftsim.Members;

/** Converts between raftsim's ids and the library's peers, whose port is that id. */
final class Peers {
    private Peers() {}

    static PeerId of(int id) {
        return new PeerId("n", id);
    }

    static int id(PeerId peer) {
        return peer == null ? 0 : peer.getPort();
    }

    static Configuration configuration(Set<Integer> voters, Set<Integer> learners) {
        return new Configuration(list(voters), list(learners));
    }

    private static List<PeerId> list(Set<Integer> ids) {
        return ids.stream().map(Peers::of).toList();
    }

    /** Each collection may be null. */
    static Members members(
            Collection<PeerId> voters, Collection<PeerId> outgoing, Collection<PeerId> learners) {
        return new Members(ids(voters), ids(outgoing), ids(learners));
    }

    private static Set<Integer> ids(Collection<PeerId> peers) {
        return peers == null ? Set.of() : peers.stream().map(Peers::id).collect(Collectors.toSet());
    }
}
