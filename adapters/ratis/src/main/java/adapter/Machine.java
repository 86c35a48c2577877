package adapter;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.LifeCycle.State;
import org.apache.ratis.util.MD5FileUtil;
import raftsim.Host;

/** Passes commands on to the host's state machine, and keeps its snapshots in single files. */
final class Machine extends BaseStateMachine {
    private final Host host;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private SingleFileSnapshotInfo latest; // The last one that was taken or restored.

    Machine(Host host) {
        this.host = host;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
            throws IOException {
        super.initialize(server, group, raftStorage);
        storage.init(raftStorage);
        reinitialize();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        host.apply(entry.getIndex() + 1,
                entry.getStateMachineLogEntry().getLogData().toByteArray());
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        byte[] state = host.snapshot();
        write(file, state);
        MD5Hash digest = saveDigest(file, state);
        Syncs.sync(file.getParentFile());
        latest = storage.updateLatestSnapshot(
                new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), last));
        return last.getIndex();
    }

    /**
     * From 3.3 on, a restart prefers an older snapshot to one without a digest. The library's own
     * function maps the snapshot, which would keep that file open until a garbage collection.
     */
    private static MD5Hash saveDigest(File file, byte[] state) throws IOException {
        try {
            String hex = HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(state));
            String line = hex + " *" + file.getName() + "\n";
            write(MD5FileUtil.getDigestFileForFile(file), line.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException error) {
            throw new IllegalStateException(error);
        }
        return MD5FileUtil.readStoredMd5ForFile(file);
    }

    private static void write(File file, byte[] bytes) throws IOException {
        try (OutputStream out = new AtomicFileOutputStream(file)) {
            out.write(bytes);
        }
    }

    /** The library pauses the state machine for each chunk of a snapshot. */
    @Override
    public void pause() {
        if (getLifeCycle().compareAndTransition(State.RUNNING, State.PAUSING)) {
            getLifeCycle().transition(State.PAUSED);
        }
    }

    @Override
    public void reinitialize() throws IOException {
        getLifeCycle().startAndTransition(() -> {
            SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
            if (snapshot != null) {
                byte[] state = Files.readAllBytes(snapshot.getFile().getPath());
                host.restore(snapshot.getIndex() + 1, state);
                latest = snapshot;
                setLastAppliedTermIndex(snapshot.getTermIndex());
            }
        });
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    /** The storage would list its directory at each call while there is no snapshot. */
    @Override
    public SingleFileSnapshotInfo getLatestSnapshot() {
        return latest;
    }

    /** A server closes itself after an error, and when it learns of its removal. */
    @Override
    public void close() {
        host.exit();
    }
}
