package adapter;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.util.Utils;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import raftsim.Host;
import raftsim.RecordLog;

/**
 * Stands in for RocksDBLogStorage, which needs native code, and gives the same answers. Each change
 * is a record of a kind, an index and perhaps an entry, and is visible once it is durable.
 */
final class Log implements LogStorage {
    private enum Kind { ENTRY, TRUNCATE_PREFIX, TRUNCATE_SUFFIX, RESET }

    private static final String PATH = "log";
    private static final int HEADER_SIZE = 1 + Long.BYTES;

    /** Each probe reads the whole file, so the file must not grow with the length of a run. */
    private static final int OBSOLETE_RECORDS_MAX = 64;

    private final Host host;
    private final TreeMap<Long, byte[]> entries = new TreeMap<>();
    private LogEntryCodecFactory codec;
    private RecordLog file;
    private int recordCount;
    private long first = 1;

    Log(Host host) {
        this.host = host;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        codec = options.getLogEntryCodecFactory();
        try {
            RecordLog.Opened opened = RecordLog.open(host, PATH);
            file = opened.log();
            opened.records().forEach(this::replay);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        for (long index : entries.keySet()) {
            LogEntry entry = getEntry(index);
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                options.getConfigurationManager().add(new ConfigurationEntry(entry.getId().copy(),
                        new Configuration(entry.getPeers(), entry.getLearners()),
                        entry.getOldPeers() == null ? new Configuration()
                                : new Configuration(entry.getOldPeers(), entry.getOldLearners())));
            }
        }
        return true;
    }

    private void replay(byte[] record) {
        recordCount++;
        long index = ByteBuffer.wrap(record).getLong(1);
        Kind kind = Kind.values()[record[0]];
        if (kind == Kind.TRUNCATE_SUFFIX) {
            entries.tailMap(index, false).clear();
        } else if (kind == Kind.TRUNCATE_PREFIX) {
            entries.headMap(index).clear();
            first = index;
        } else {
            if (kind == Kind.RESET) {
                entries.clear();
                first = index;
            }
            entries.put(index, Arrays.copyOfRange(record, HEADER_SIZE, record.length));
        }
    }

    private byte[] record(Kind kind, long index, LogEntry entry) {
        byte[] bytes = entry == null ? new byte[0] : codec.encoder().encode(entry);
        return ByteBuffer.allocate(HEADER_SIZE + bytes.length)
                .put((byte) kind.ordinal()).putLong(index).put(bytes).array();
    }

    private boolean write(List<byte[]> records) {
        try {
            for (byte[] record : records) {
                file.append(record);
            }
            Utils.fsync(new File(PATH)); // RecordLog.sync would block all threads.
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        records.forEach(this::replay);
        return true;
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> added) {
        write(added.stream().map(entry -> record(Kind.ENTRY, entry.getId().getIndex(), entry))
                .toList());
        return added.size();
    }

    @Override
    public boolean truncatePrefix(long firstKept) {
        write(List.of(record(Kind.TRUNCATE_PREFIX, firstKept, null)));
        if (recordCount - entries.size() > OBSOLETE_RECORDS_MAX) {
            dropObsoleteRecords();
        }
        return true;
    }

    /**
     * The sync of the new file's name also covers the library's removal of an old snapshot. While
     * that is not durable, raftsim probes a quorum for every commit.
     */
    private void dropObsoleteRecords() {
        List<byte[]> records = new ArrayList<>();
        records.add(record(Kind.TRUNCATE_PREFIX, first, null));
        for (long index : entries.keySet()) {
            records.add(record(Kind.ENTRY, index, getEntry(index)));
        }
        try {
            file.rewrite(records);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        recordCount = records.size();
    }

    @Override
    public boolean truncateSuffix(long lastKept) {
        return write(List.of(record(Kind.TRUNCATE_SUFFIX, lastKept, null)));
    }

    /** The library's storage keeps the entry at that index, or invents one of term 0. */
    @Override
    public boolean reset(long next) {
        LogEntry entry = getEntry(next);
        if (entry == null) {
            entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
            entry.setId(new LogId(next, 0));
        }
        return write(List.of(record(Kind.RESET, next, entry)));
    }

    @Override
    public long getFirstLogIndex() {
        return first;
    }

    @Override
    public long getLastLogIndex() {
        return entries.isEmpty() ? 0 : entries.lastKey();
    }

    @Override
    public LogEntry getEntry(long index) {
        return entries.containsKey(index) ? codec.decoder().decode(entries.get(index)) : null;
    }

    @Deprecated
    @Override
    public long getTerm(long index) {
        return entries.containsKey(index) ? getEntry(index).getId().getTerm() : 0;
    }

    @Override
    public void shutdown() {}
}
