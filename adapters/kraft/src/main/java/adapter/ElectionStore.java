package adapter;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.generated.QuorumStateData;
import org.apache.kafka.server.common.KRaftVersion;
import raftsim.Host;
import raftsim.RecordLog;

/**
 * The epoch, the vote and the leader. As in FileQuorumStateStore, a write is atomic, and durable
 * when it returns.
 */
final class ElectionStore implements QuorumStateStore {
    private static final String NAME = "quorum-state";

    private final RecordLog file;
    private byte[] latest;

    ElectionStore(Host host) {
        RecordLog.Opened opened = Disk.unchecked(() -> RecordLog.open(host, NAME));
        List<byte[]> records = opened.records();
        file = opened.log();
        latest = records.isEmpty() ? null : records.get(records.size() - 1);
    }

    @Override
    public Optional<ElectionState> readElectionState() {
        return Optional.ofNullable(latest).map(ByteBuffer::wrap).map(bytes -> {
            short version = bytes.getShort();
            return ElectionState.fromQuorumStateData(
                    new QuorumStateData(new ByteBufferAccessor(bytes), version));
        });
    }

    @Override
    public void writeElectionState(ElectionState state, KRaftVersion kraftVersion) {
        short version = kraftVersion.quorumStateVersion();
        latest = MessageUtil.toVersionPrefixedBytes(version, state.toQuorumStateData(version));
        Disk.unchecked(() -> {
            file.append(latest);
            file.sync();
            return null;
        });
    }

    @Override
    public Path path() {
        return Path.of(NAME);
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException("the client never clears its state");
    }
}
