package adapter;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.Feature;

/** Kafka's names for the nodes. The addresses are never resolved. */
final class Cluster {
    static final String ID = "raftsim";
    static final ListenerName LISTENER = new ListenerName("CONTROLLER");

    private Cluster() {}

    /** A node keeps its disk, and so its directory id. */
    static ReplicaKey key(int id) {
        return ReplicaKey.of(id, new Uuid(1, id));
    }

    static InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("n" + id, id);
    }

    /** The library gives bootstrap servers negative ids, so the port identifies the node. */
    static int id(Node node) {
        return node.port();
    }

    static Endpoints endpoints(int id) {
        return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
    }

    static VoterSet voters(Set<Integer> ids) {
        return VoterSet.fromMap(ids.stream().collect(Collectors.toMap(id -> id,
                id -> VoterSet.VoterNode.of(key(id), endpoints(id),
                        Feature.KRAFT_VERSION.supportedVersionRange()))));
    }
}
