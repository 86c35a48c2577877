package adapter;

import io.microraft.model.impl.log.DefaultSnapshotEntryOrBuilder;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import raftsim.Codec;
import raftsim.Host;
import raftsim.RecordLog;

/** A record for each call. Methods without @Override are not in every supported release. */
final class Store implements RaftStore {
    private final RecordLog file;
    private RaftEndpointPersistentState endpoint;
    private RaftGroupMembersView members;
    private RaftTermPersistentState term;
    private final TreeMap<Long, LogEntry> entries = new TreeMap<>();
    private final TreeMap<Long, Map<Integer, SnapshotChunk>> chunks = new TreeMap<>();
    private long compacted;

    Store(Host host) throws IOException {
        RecordLog.Opened opened = RecordLog.open(host, "store");
        file = opened.log();
        for (byte[] record : opened.records()) {
            applyAll((List<?>) Codec.decode(record));
        }
        // The library starts a transfer anew. With leftover chunks, the store would complete the
        // snapshot before the library does, which may still delete it.
        SnapshotEntry snapshot = snapshot();
        long complete = snapshot == null ? 0 : snapshot.getIndex();
        for (long index : List.copyOf(chunks.tailMap(complete, false).keySet())) {
            write(List.of(-index));
        }
    }

    /** Returns null before the first term, when the node has promised nothing and starts anew. */
    RestoredRaftState restored() {
        return term == null ? null : new RestoredRaftState(
                endpoint, members, term, snapshot(), new ArrayList<>(entries.values()));
    }

    /** Returns the newest snapshot that has all of its chunks, or null. */
    private SnapshotEntry snapshot() {
        for (Map<Integer, SnapshotChunk> parts : chunks.descendingMap().values()) {
            SnapshotChunk first = parts.get(0);
            if (first != null && parts.size() == first.getSnapshotChunkCount()) {
                return new DefaultSnapshotEntryOrBuilder().setIndex(first.getIndex())
                        .setTerm(first.getTerm()).setGroupMembersView(first.getGroupMembersView())
                        .setSnapshotChunks(new ArrayList<>(parts.values())).build();
            }
        }
        return null;
    }

    private void applyAll(List<?> changes) {
        for (Object change : changes) {
            apply(change);
        }
    }

    /** A positive number truncates the log at that index, and a negative one deletes chunks. */
    private void apply(Object change) {
        if (change instanceof RaftEndpointPersistentState value) {
            endpoint = value;
        } else if (change instanceof RaftGroupMembersView value) {
            members = value;
        } else if (change instanceof RaftTermPersistentState value) {
            term = value;
        } else if (change instanceof SnapshotChunk chunk) {
            add(chunk);
        } else if (change instanceof LogEntry entry) {
            entries.put(entry.getIndex(), entry);
        } else if ((Long) change > 0) {
            entries.tailMap((Long) change).clear();
        } else {
            chunks.remove(-(Long) change);
        }
    }

    /**
     * The library flushes a received snapshot before it truncates a conflicting log, and accepts
     * both after a crash in between. So the last chunk deletes that log, as in its SQLite store.
     */
    private void add(SnapshotChunk chunk) {
        var parts = chunks.computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>());
        parts.put(chunk.getSnapshotChunkIndex(), chunk);
        LogEntry last = entries.get(chunk.getIndex());
        boolean isComplete = parts.size() == chunk.getSnapshotChunkCount();
        if (isComplete && last != null && last.getTerm() != chunk.getTerm()) {
            entries.tailMap(chunk.getIndex()).clear();
        }
    }

    private void write(List<?> changes) throws IOException {
        applyAll(changes);
        file.append(Codec.encode(changes));
    }

    /** After a new snapshot, this rewrites the file without what the snapshot covers. */
    @Override
    public void flush() throws IOException {
        SnapshotEntry snapshot = snapshot();
        if (snapshot == null || snapshot.getIndex() <= compacted) {
            file.sync();
            return;
        }
        compacted = snapshot.getIndex();
        entries.headMap(compacted, true).clear();
        chunks.headMap(compacted).clear();
        List<Object> state = new ArrayList<>(List.of(endpoint, members, term));
        state.addAll(entries.values());
        chunks.values().forEach(parts -> state.addAll(parts.values()));
        file.rewrite(List.of(Codec.encode(state)));
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) throws IOException {
        write(List.of(state));
        file.sync();
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView view) throws IOException {
        write(List.of(view));
        file.sync();
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) throws IOException {
        write(List.of(state));
        file.sync();
    }

    public void persistLogEntry(LogEntry entry) throws IOException {
        write(List.of(entry));
    }

    public void persistLogEntries(List<LogEntry> added) throws IOException {
        write(added);
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) throws IOException {
        write(List.of(chunk));
    }

    @Override
    public void truncateLogEntriesFrom(long index) throws IOException {
        write(List.of(index));
    }

    /** The interface calls this an optimization, and flush() has already done its work. */
    public void truncateLogEntriesUntil(long index) {}

    @Override
    public void deleteSnapshotChunks(long index, int count) throws IOException {
        write(List.of(-index));
    }
}
