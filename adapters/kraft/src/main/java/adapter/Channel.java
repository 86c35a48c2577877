package adapter;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.Feature;
import raftsim.Host;
import raftsim.Promise;

/** A packet is one byte for its direction, and a request or response as Kafka sends it over TCP. */
final class Channel implements NetworkChannel {
    private static final byte REQUEST = 0;
    private static final byte RESPONSE = 1;

    private record Pending(RaftRequest.Outbound request, RequestHeader header,
            LeaderAndEpoch leader, CompletableFuture<RaftResponse.Inbound> response) {}

    private final Host host;
    private final int self;
    private final Loop loop;
    private final Map<Integer, Pending> pending = new TreeMap<>();
    private KafkaRaftClient<?> client;
    private int correlationId;
    /**
     * What this node knew when it sent a fetch that was refused. If it learns nothing, it repeats
     * that fetch without a pause, which would use up the steps of a run. So the channel loses the
     * repetition, and the node tries again after its request timeout.
     */
    private LeaderAndEpoch refused;

    Channel(Host host, int self, Loop loop) {
        this.host = host;
        this.self = self;
        this.loop = loop;
        // A restart closes all connections, so no earlier response may match a new request.
        correlationId = host.random().nextInt(1 << 30);
    }

    void connect(KafkaRaftClient<?> owner) {
        client = owner;
    }

    @Override
    public int newCorrelationId() {
        return correlationId++;
    }

    @Override
    public ListenerName listenerName() {
        return Cluster.LISTENER;
    }

    @Override
    public void close() {}

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        ApiKeys key = ApiKeys.forId(request.data().apiKey());
        RequestHeader header =
                new RequestHeader(key, key.latestVersion(false), "", request.correlationId());
        Pending sent = new Pending(request, header, client.leaderAndEpoch(),
                new CompletableFuture<>());
        if (key == ApiKeys.FETCH && sent.leader.equals(refused)) {
            refused = null;
            return sent.response;
        }
        pending.put(request.correlationId(), sent);
        int to = Cluster.id(request.destination());
        ByteBuffer bytes = RequestUtils.serialize(
                header.data(), header.headerVersion(), request.data(), header.apiVersion());
        transmit(to, REQUEST, bytes, new Label(request.data(), null),
                promise(request.data(), sent.leader.isLeader(to)));
        return sent.response;
    }

    /**
     * A fetch acknowledges the entries before its offset. The follower knows that they are the
     * leader's only if the last one has the leader's epoch, and only such a fetch commits them.
     */
    private Promise promise(ApiMessage request, boolean isToLeader) {
        if (request instanceof VoteRequestData vote) {
            return promise(vote);
        }
        if (request instanceof FetchRequestData fetch && isToLeader) {
            var position = fetch.topics().get(0).partitions().get(0);
            int epoch = position.currentLeaderEpoch();
            if (position.lastFetchedEpoch() == epoch) {
                return Promise.append(epoch, position.fetchOffset(), epoch);
            }
        }
        return null;
    }

    private static Promise promise(VoteRequestData request) {
        var vote = request.topics().get(0).partitions().get(0);
        return vote.preVote() ? Promise.preVote(vote.replicaEpoch(), vote.replicaId())
                : Promise.vote(vote.replicaEpoch(), vote.replicaId());
    }

    /** A node is one of its own bootstrap servers. */
    private void transmit(int to, byte direction, ByteBuffer bytes, Label label, Promise promise) {
        byte[] packet =
                ByteBuffer.allocate(1 + bytes.remaining()).put(direction).put(bytes).array();
        if (to == self) {
            loop.afterPoll(() -> receive(self, packet));
        } else {
            host.send(to, packet, label, promise);
        }
    }

    /** Fails the requests to a peer with the error that KafkaNetworkChannel uses for that. */
    void disconnect(int peer) {
        for (Pending sent : List.copyOf(pending.values())) {
            RaftRequest.Outbound request = sent.request;
            if (Cluster.id(request.destination()) == peer) {
                pending.remove(request.correlationId());
                sent.response.complete(new RaftResponse.Inbound(request.correlationId(),
                        RaftUtil.errorResponse(sent.header.apiKey(), Errors.BROKER_NOT_AVAILABLE),
                        request.destination()));
            }
        }
    }

    void receive(int from, byte[] packet) {
        ByteBuffer bytes = ByteBuffer.wrap(packet);
        if (bytes.get() == REQUEST) {
            receiveRequest(from, bytes);
        } else {
            receiveResponse(bytes);
        }
    }

    private void receiveRequest(int from, ByteBuffer bytes) {
        RequestHeader header = RequestHeader.parse(bytes);
        ApiMessage request = header.apiKey().messageType.newRequest();
        request.read(new ByteBufferAccessor(bytes), header.apiVersion());
        if (header.apiKey() == ApiKeys.API_VERSIONS) {
            respond(from, header, request, versions());
            return;
        }
        loop.then(client.handle(new RaftRequest.Inbound(Cluster.LISTENER, header.correlationId(),
                header.apiVersion(), request, loop.milliseconds())),
                response -> respond(from, header, request, response.data()));
    }

    /** A leader asks a new voter for this, and Kafka's server answers instead of the client. */
    private static ApiMessage versions() {
        var range = Feature.KRAFT_VERSION.supportedVersionRange();
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        response.supportedFeatures().add(new ApiVersionsResponseData.SupportedFeatureKey()
                .setName(Feature.KRAFT_VERSION.featureName())
                .setMinVersion(range.min()).setMaxVersion(range.max()));
        return response;
    }

    private void respond(int to, RequestHeader asked, ApiMessage request, ApiMessage answer) {
        ApiMessage response = answer instanceof FetchSnapshotResponseData snapshot
                ? serialisable(snapshot) : answer;
        boolean isGranted = response instanceof VoteResponseData vote && !vote.topics().isEmpty()
                && vote.topics().get(0).partitions().get(0).voteGranted();
        ResponseHeader header = asked.toResponseHeader();
        ByteBuffer bytes = RequestUtils.serialize(
                header.data(), header.headerVersion(), response, asked.apiVersion());
        transmit(to, RESPONSE, bytes, new Label(request, response),
                isGranted ? promise((VoteRequestData) request) : null);
    }

    private static ApiMessage serialisable(FetchSnapshotResponseData response) {
        for (var topic : response.topics()) {
            for (var chunk : topic.partitions()) {
                // A refusal has null for its bytes, so its serialisation throws. Kafka's
                // ControllerApis catches that, and sends this error instead.
                if (chunk.unalignedRecords() == null) {
                    return new FetchSnapshotResponseData()
                            .setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code());
                }
                // Only a socket takes unaligned records. These have the same bytes.
                if (chunk.unalignedRecords() instanceof UnalignedMemoryRecords records) {
                    chunk.setUnalignedRecords(MemoryRecords.readableRecords(records.buffer()));
                }
            }
        }
        return response;
    }

    private void receiveResponse(ByteBuffer bytes) {
        Pending sent = pending.remove(bytes.getInt(bytes.position())); // The correlation id.
        if (sent == null) {
            return;
        }
        ResponseHeader.parse(bytes, sent.header.toResponseHeader().headerVersion());
        ApiMessage response = sent.header.apiKey().messageType.newResponse();
        response.read(new ByteBufferAccessor(bytes), sent.header.apiVersion());
        if (response instanceof FetchResponseData fetch && !fetch.responses().isEmpty()) {
            boolean isRefused = fetch.responses().get(0).partitions().get(0).errorCode() != 0;
            refused = isRefused ? sent.leader : null;
        }
        sent.response.complete(new RaftResponse.Inbound(
                sent.request.correlationId(), response, sent.request.destination()));
    }
}
