package adapter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.JavaUtils;
import raftsim.Host;

/**
 * Carries the library's calls in packets. As with its Netty transport, a call blocks until its
 * reply or timeout, and one thread handles the requests of each peer in their order.
 *
 * <p>A packet is a kind, the number of the call, and a message.
 */
final class Transport implements ServerFactory, RaftServerRpc, RaftServerAsynchronousProtocol {
    /** The library creates this class by its name. */
    public static final class Type implements RpcType {
        @Override
        public String name() {
            return Type.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return parameters.get(name(), Transport.class);
        }
    }

    private enum Kind { REPLY, ERROR, VOTE, APPEND, SNAPSHOT, TIMEOUT_NOW, READ_INDEX }

    private static final int HEADER_SIZE = 1 + Long.BYTES;

    private final Host host;
    private final View view;
    private final Syncs syncs;
    private final Map<Long, CompletableFuture<ByteBuffer>> calls = new HashMap<>();
    private final Map<Integer, Executor> connections = new HashMap<>();
    private final Map<RaftPeerId, FollowerInfo> followers = new HashMap<>();
    private long lastCall;
    private RaftServer server;

    Transport(Host host, int nodeCount, View view, Syncs syncs) {
        this.host = host;
        this.view = view;
        this.syncs = syncs;
        lastCall = host.random().nextLong(); // A reply may outlive a restart.
        for (int peer = 1; peer <= nodeCount; peer++) {
            connections.put(peer, Executors.newSingleThreadExecutor());
        }
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer owner) {
        server = owner;
        return this;
    }

    @Override
    public LogAppender newLogAppender(
            RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        followers.put(follower.getId(), follower);
        return ServerFactory.super.newLogAppender(division, leader, follower);
    }

    // ---- the caller ----

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RequestVoteReplyProto reply = await(call(Kind.VOTE, request.getServerRequest(), request,
                RequestVoteReplyProto.parser()));
        // A candidate ignores the vote of a server whose last entry shows an empty log.
        return host.option("ignore-empty-voters") == 1 ? reply
                : reply.toBuilder().clearLastEntry().build();
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
            throws IOException {
        AppendEntriesReplyProto reply = await(appendEntriesAsync(request));
        if (host.option("heartbeat-matches") == 1 || request.getEntriesCount() > 0
                || reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
            return reply;
        }
        // In 3.2, the leader takes the next index of any reply for a match (RATIS-2605). That bug
        // would hide all others, so the reply is limited to what the heartbeat has compared.
        long next = request.hasPreviousLog() ? request.getPreviousLog().getIndex() + 1
                : followers.get(RaftPeerId.valueOf(request.getServerRequest().getReplyId()))
                        .getNextIndex();
        return reply.toBuilder().setNextIndex(next).build();
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(
            AppendEntriesRequestProto request) {
        return call(Kind.APPEND, request.getServerRequest(), request,
                AppendEntriesReplyProto.parser());
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        return await(call(Kind.SNAPSHOT, request.getServerRequest(), request,
                InstallSnapshotReplyProto.parser()));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) throws IOException {
        return await(call(Kind.TIMEOUT_NOW, request.getServerRequest(), request,
                StartLeaderElectionReplyProto.parser()));
    }

    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
        return call(Kind.READ_INDEX, request.getServerRequest(), request,
                ReadIndexReplyProto.parser());
    }

    private <T> CompletableFuture<T> call(Kind kind, RaftRpcRequestProto header,
            MessageLite request, Parser<T> parser) {
        long call = ++lastCall;
        CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();
        calls.put(call, reply);
        send(Peers.id(header.getReplyId()), packet(kind, call, request.toByteArray()),
                new Label(request, null));
        return reply.orTimeout(Settings.REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((bytes, error) -> calls.remove(call))
                .thenApply(bytes -> JavaUtils.callAsUnchecked(() -> parser.parseFrom(bytes)));
    }

    /** A server without a leader's state may name itself as the leader, and forward a read. */
    private void send(int to, byte[] packet, Label label) {
        if (to == Peers.id(server.getId())) {
            JavaUtils.runAsUnchecked(() -> receive(to, packet));
        } else {
            host.send(to, packet, label);
        }
    }

    private static <T> T await(CompletableFuture<T> reply) throws IOException {
        return IOUtils.getFromFuture(reply, () -> "a reply");
    }

    private static byte[] packet(Kind kind, long call, byte[] message) {
        return ByteBuffer.allocate(HEADER_SIZE + message.length)
                .put((byte) kind.ordinal()).putLong(call).put(message).array();
    }

    // ---- the receiver ----

    void receive(int from, byte[] packet) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(packet);
        Kind kind = Kind.values()[bytes.get()];
        long call = bytes.getLong();
        MessageLite request = switch (kind) {
            case VOTE -> RequestVoteRequestProto.parseFrom(bytes);
            case APPEND -> AppendEntriesRequestProto.parseFrom(bytes);
            case SNAPSHOT -> InstallSnapshotRequestProto.parseFrom(bytes);
            case TIMEOUT_NOW -> StartLeaderElectionRequestProto.parseFrom(bytes);
            case READ_INDEX -> ReadIndexRequestProto.parseFrom(bytes);
            default -> null;
        };
        if (request != null) {
            connections.get(from).execute(() -> serve(from, call, request));
        } else if (kind == Kind.REPLY && calls.containsKey(call)) {
            calls.get(call).complete(bytes);
        } else if (calls.containsKey(call)) {
            calls.get(call).completeExceptionally(new IOException("n" + from + " has failed"));
        }
    }

    private void serve(int from, long call, MessageLite request) {
        CompletableFuture<? extends MessageLite> result;
        try {
            result = handle(request);
        } catch (IOException | RuntimeException error) {
            result = CompletableFuture.failedFuture(error);
        }
        result.whenComplete((reply, error) -> {
            if (error == null) {
                send(from, packet(Kind.REPLY, call, reply.toByteArray()),
                        new Label(request, reply));
            } else {
                Logging.check(host, error);
                send(from, packet(Kind.ERROR, call, new byte[0]), new Label(request, error));
            }
        });
    }

    /** Only a read does not block its connection. It waits for heartbeats that travel there. */
    private CompletableFuture<? extends MessageLite> handle(MessageLite request)
            throws IOException {
        MessageLite reply;
        if (request instanceof ReadIndexRequestProto read) {
            return server.readIndexAsync(read);
        } else if (request instanceof RequestVoteRequestProto vote) {
            reply = server.requestVote(vote);
        } else if (request instanceof AppendEntriesRequestProto append) {
            reply = await(view.hide(() -> server.appendEntriesAsync(append)));
        } else if (request instanceof InstallSnapshotRequestProto install) {
            reply = view.hide(() -> server.installSnapshot(install));
            if (install.getSnapshotChunk().getDone()) {
                syncs.afterInstallation();
            }
        } else {
            reply = server.startLeaderElection((StartLeaderElectionRequestProto) request);
        }
        return CompletableFuture.completedFuture(reply);
    }

    // ---- connections, which need no work ----

    @Override
    public RaftServerAsynchronousProtocol async() {
        return this;
    }

    @Override
    public RpcType getRpcType() {
        return new Type();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return null;
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    @Override
    public void handleException(RaftPeerId peer, Exception error, boolean reconnect) {}

    @Override
    public void start() {}

    @Override
    public void close() {}
}
