package adapter;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import raftsim.Config;
import raftsim.Entry;
import raftsim.Host;
import raftsim.Members;
import raftsim.Node;
import raftsim.Outcome;
import raftsim.Raftsim;
import raftsim.Status;

/** Runs an unmodified server of Apache Ratis, with its own threads and log storage. */
final class Server implements Node {
    private static final long TRANSFER_TIMEOUT_MS = 300;
    private static final long SNAPSHOT_TIMEOUT_MS = 3000;

    private final Host host;
    private final View view;
    private final Transport transport;
    private final RaftGroupId group = RaftGroupId.valueOf(Settings.GROUP);
    private final ClientId client = ClientId.randomId();
    private final RaftServer server;
    private final RaftServer.Division division;

    public static void main(String[] arguments) throws IOException {
        Logging.install();
        Raftsim.serve(Settings.declaration(), (host, config) ->
                config.isProbe() ? new Probe(host, config) : new Server(host, config));
    }

    private Server(Host host, Config config) throws IOException, ReflectiveOperationException {
        this.host = host;
        view = new View(config.preVote());
        Syncs syncs = new Syncs(host);
        transport = new Transport(host, config.nodeCount(), view, syncs);
        Parameters parameters = new Parameters();
        parameters.put(Transport.Type.class.getName(), transport, Transport.class);
        // A server that is yet to be added starts with an empty group.
        boolean isVoter = config.voters().contains(config.id());
        server = RaftServer.newBuilder().setServerId(Peers.name(config.id()))
                .setGroup(RaftGroup.valueOf(group, isVoter ? Peers.of(config.voters()) : List.of()))
                .setProperties(Settings.properties(host, config)).setParameters(parameters)
                .setStateMachine(new Machine(host))
                .setOption(RaftStorage.StartupOption.RECOVER).build();
        server.start();
        division = server.getDivision(group);
        view.attach(division);
        syncs.attach(division);
    }

    @Override
    public void receive(int from, byte[] packet) throws IOException {
        transport.receive(from, packet);
    }

    /** A deposed leader answers its pending commands with the same exception as a follower. */
    @Override
    public void propose(long request, byte[] command) throws IOException {
        if (!division.getInfo().isLeaderReady()) {
            refuse(request);
            return;
        }
        reply(request, Outcome.UNKNOWN, server.submitClientRequestAsync(clientRequest(request,
                Message.valueOf(ByteString.copyFrom(command)),
                RaftClientRequest.writeRequestType())));
    }

    @Override
    public void read(long request) throws IOException {
        reply(request, Outcome.REFUSED, server.submitClientRequestAsync(
                clientRequest(request, Message.EMPTY, RaftClientRequest.readRequestType())));
    }

    private RaftClientRequest clientRequest(
            long request, Message message, RaftClientRequest.Type type) {
        return RaftClientRequest.newBuilder().setClientId(client).setServerId(server.getId())
                .setGroupId(group).setCallId(request).setMessage(message).setType(type).build();
    }

    @Override
    public void compact() throws IOException {
        server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                client, server.getId(), group, 0, SNAPSHOT_TIMEOUT_MS));
    }

    @Override
    public void transfer(long request, int target) throws IOException {
        if (!division.getInfo().isLeaderReady()) {
            refuse(request);
            return;
        }
        reply(request, Outcome.UNKNOWN, server.transferLeadershipAsync(
                new TransferLeadershipRequest(client, server.getId(), group, request,
                        Peers.name(target), TRANSFER_TIMEOUT_MS)));
    }

    /** Every change is joint. A listener gets its role when it starts, and cannot be promoted. */
    @Override
    public void change(long request, Members wanted, boolean isJoint) throws IOException {
        if (!division.getInfo().isLeaderReady() || !wanted.learners().isEmpty()) {
            refuse(request);
            return;
        }
        reply(request, Outcome.UNKNOWN, server.setConfigurationAsync(new SetConfigurationRequest(
                client, server.getId(), group, request, Peers.of(wanted.voters()))));
    }

    private void reply(long request, Outcome failure, CompletableFuture<RaftClientReply> future) {
        future.whenComplete((reply, error) -> {
            if (error != null) {
                Logging.check(host, error);
            }
            if (error == null && reply.isSuccess()) {
                host.reply(request, Outcome.OK);
            } else if (failure == Outcome.REFUSED || isRefusal(reply, error)) {
                refuse(request);
            } else {
                host.reply(request, failure);
            }
        });
    }

    private static boolean isRefusal(RaftClientReply reply, Throwable error) {
        Throwable cause = error == null ? reply.getException() : error.getCause();
        return cause instanceof LeaderNotReadyException
                || cause instanceof LeaderSteppingDownException
                || cause instanceof ReconfigurationInProgressException
                || cause instanceof SetConfigurationException;
    }

    private void refuse(long request) {
        host.reply(request, Outcome.REFUSED, Peers.id(division.getInfo().getLeaderId()));
    }

    @Override
    public Status status() throws ReflectiveOperationException {
        return view.status();
    }

    @Override
    public Entry entry(long index) throws IOException {
        return view.entry(index);
    }
}
