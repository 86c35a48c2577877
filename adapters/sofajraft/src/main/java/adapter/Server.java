package adapter;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.Declaration.Capability;
import raftsim.Declaration.Requirement;
import raftsim.Entry;
import raftsim.Host;
import raftsim.Members;
import raftsim.Node;
import raftsim.Outcome;
import raftsim.Raftsim;

/** Runs an unmodified node of SOFAJRaft, with its own threads and snapshot storage. */
final class Server implements Node {
    // This is the library's default. A follower looks for a timeout only once per timeout.
    private static final int ELECTION_MS = 1000;

    // The largest value of the setting batch-max stands for the library's default.
    private static final int BATCH_MAX = 8;

    private final Host host;
    private final Transport transport;
    private final Dispatcher dispatcher;
    private final NodeImpl node;
    private final View view;

    public static void main(String[] arguments) throws IOException {
        Logging.install();
        // Queues for tens of thousands of tasks would slow down every start of a node.
        System.setProperty("jraft.max.append.entries.tasks.per.thread", "2048");
        System.setProperty("jraft.append.entries.threads.send", "2");
        System.setProperty("jraft.available_processors", "2");
        Duration election = Duration.ofMillis(ELECTION_MS);
        Raftsim.serve(Declaration.level(2)
                .capabilities(Capability.SNAPSHOTS, Capability.MEMBERSHIP, Capability.READS,
                        Capability.TRANSFERS, Capability.CHECK_QUORUM)
                .requirements(Requirement.ORDERED_LINKS, Requirement.FRESH_IDS,
                        Requirement.EQUAL_OPTIONS)
                .timeouts(election, election.multipliedBy(3), election.dividedBy(5))
                .option("replicator-pipeline", 1, 0)
                .option("filter-before-copy", 0, 1), Server::new);
    }

    private Server(Host host, Config config) throws ReflectiveOperationException {
        this.host = host;
        transport = new Transport(host);
        dispatcher = new Dispatcher(host);
        node = new NodeImpl("g", Peers.of(config.id()));
        NodeManager.getInstance().addAddress(node.getServerId().getEndpoint());
        if (!node.init(options(config))) {
            throw new IllegalStateException("the node refuses to start");
        }
        view = new View(node);
    }

    private NodeOptions options(Config config) {
        NodeOptions options = new NodeOptions();
        options.setFsm(new Machine(host));
        options.setServiceFactory(new DefaultJRaftServiceFactory() {
            @Override
            public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
                return new Log(host);
            }
        });
        options.setRaftMetaUri("/meta");
        options.setSnapshotUri("/snapshots");
        if (config.voters().contains(config.id())) {
            options.setInitialConf(Peers.configuration(config.voters(), Set.of()));
        }
        options.setFilterBeforeCopyRemote(host.option("filter-before-copy") == 1);
        // The defaults of 5 seconds and 5 minutes suit TCP. Here one lost packet would silence a
        // link that long.
        options.setRpcDefaultTimeout(ELECTION_MS / 2);
        options.setRpcInstallSnapshotTimeout(ELECTION_MS * 5);

        RaftOptions raft = options.getRaftOptions();
        raft.setElectionHeartbeatFactor(5); // The default of 10 would double the idle steps.
        raft.setDisruptorBufferSize(512);
        raft.setMaxByteCountPerRpc(config.chunkMax());
        if (config.batchMax() < BATCH_MAX) {
            raft.setMaxEntriesSize(config.batchMax());
        }
        raft.setReplicatorPipeline(host.option("replicator-pipeline") == 1);
        return options;
    }

    @Override
    public void receive(int from, byte[] bytes) {
        Packet packet = Packet.decode(bytes);
        if (packet.isReply()) {
            transport.receive(packet);
        } else {
            dispatcher.receive(from, packet);
        }
    }

    /** A deposed leader fails its pending commands with the same error as a follower. */
    @Override
    public void propose(long request, byte[] command) {
        if (node.isLeader()) {
            node.apply(new Task(ByteBuffer.wrap(command), status -> reply(request, status)));
        } else {
            refuse(request);
        }
    }

    @Override
    public void read(long request) {
        node.readIndex(new byte[0], new ReadIndexClosure() {
            @Override
            public void run(Status status, long index, byte[] context) {
                if (status.isOk()) {
                    host.reply(request, Outcome.OK);
                } else {
                    refuse(request);
                }
            }
        });
    }

    @Override
    public void compact() {
        node.snapshot(status -> { });
    }

    @Override
    public void transfer(long request, int target) {
        if (!node.transferLeadershipTo(Peers.of(target)).isOk()) {
            refuse(request);
        }
    }

    /** Every change of the voters is joint. One change cannot alter the role of a member. */
    @Override
    public void change(long request, Members wanted, boolean isJoint)
            throws ReflectiveOperationException {
        Members now = view.members();
        if (!node.isLeader() || !Collections.disjoint(now.voters(), wanted.learners())
                || !Collections.disjoint(now.learners(), wanted.voters())) {
            refuse(request);
            return;
        }
        node.changePeers(Peers.configuration(wanted.voters(), wanted.learners()),
                status -> reply(request, status));
    }

    private void reply(long request, Status status) {
        if (status.getRaftError() == RaftError.EBUSY) {
            refuse(request);
        } else {
            host.reply(request, status.isOk() ? Outcome.OK : Outcome.UNKNOWN);
        }
    }

    private void refuse(long request) {
        host.reply(request, Outcome.REFUSED, Peers.id(node.getLeaderId()));
    }

    @Override
    public raftsim.Status status() throws ReflectiveOperationException {
        return view.status();
    }

    @Override
    public Entry entry(long index) {
        return view.entry(index);
    }
}
