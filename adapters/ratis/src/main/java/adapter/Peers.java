package adapter;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Converts between raftsim's ids and the library's peers, which are named n1, n2 and so on. */
final class Peers {
    private Peers() {}

    static RaftPeerId name(int id) {
        return RaftPeerId.valueOf("n" + id);
    }

    static List<RaftPeer> of(Set<Integer> ids) {
        return ids.stream().map(id -> RaftPeer.newBuilder().setId(name(id)).build()).toList();
    }

    /** The library stores the absence of a vote as an empty name. */
    static int id(RaftPeerId name) {
        return name == null ? 0 : id(name.toByteString());
    }

    static int id(ByteString name) {
        return name.isEmpty() ? 0 : Integer.parseInt(name.toStringUtf8().substring(1));
    }

    static Set<Integer> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> id(peer.getId())).collect(Collectors.toSet());
    }

    static Set<Integer> ids(List<RaftPeerProto> peers) {
        return peers.stream().map(peer -> id(peer.getId())).collect(Collectors.toSet());
    }
}
