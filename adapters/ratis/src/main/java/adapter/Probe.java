package adapter;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import raftsim.Config;
import raftsim.Entry;
import raftsim.Host;
import raftsim.Members;
import raftsim.Node;
import raftsim.Role;
import raftsim.Status;

/**
 * Reports what a server would recover from its files. raftsim asks that for each commit, and a real
 * start would take most of the time of a run. The library's own recovery runs at every restart.
 */
final class Probe implements Node {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
    private static final Pattern SEGMENT = Pattern.compile("log_(inprogress_\\d+|\\d+-(\\d+))");
    private static final int SEGMENT_HEADER_SIZE = 8;

    private final Host host;
    private final String directory = Settings.DIRECTORY.getName() + "/" + Settings.GROUP;
    private final Status status = new Status().role(Role.FOLLOWER);
    private final TreeMap<Long, LogEntryProto> entries = new TreeMap<>(); // By raftsim's index.
    private long base;
    private LogEntryProto configuration;

    Probe(Host host, Config config) throws IOException {
        this.host = host;
        for (String name : list("sm")) {
            Matcher snapshot = SNAPSHOT.matcher(name);
            if (snapshot.matches() && Long.parseLong(snapshot.group(2)) >= base) {
                base = Long.parseLong(snapshot.group(2)) + 1;
                status.base(base, Long.parseLong(snapshot.group(1))).commit(base);
            }
        }
        for (String name : list("current")) {
            Matcher segment = SEGMENT.matcher(name);
            if (name.equals("raft-meta")) {
                readVote(read(name));
            } else if (name.equals("raft-meta.conf")) {
                noteConfiguration(LogEntryProto.parseFrom(read(name)));
            } else if (segment.matches()
                    && (segment.group(2) == null || Long.parseLong(segment.group(2)) >= base)) {
                readSegment(read(name));
            }
        }
        long last = base;
        while (entries.containsKey(last + 1)) {
            last++;
        }
        Set<Integer> first = config.voters().contains(config.id()) ? config.voters() : Set.of();
        status.last(last).members(configuration == null ? new Members(first, Set.of(), Set.of())
                : View.describe(configuration).members());
    }

    private List<String> list(String name) throws IOException {
        try {
            return host.list(directory + "/" + name);
        } catch (NoSuchFileException missing) {
            return List.of();
        }
    }

    private byte[] read(String name) throws IOException {
        return Files.readAllBytes(Path.of(directory, "current", name));
    }

    private void readVote(byte[] file) throws IOException {
        Properties values = new Properties();
        values.load(new ByteArrayInputStream(file));
        status.term(Long.parseLong(values.getProperty("term")))
                .vote(Peers.id(ByteString.copyFromUtf8(values.getProperty("votedFor"))));
    }

    /** A record is a length as a varint, an entry, and a checksum of both. Zeros end the file. */
    private void readSegment(byte[] file) throws IOException {
        for (int start = SEGMENT_HEADER_SIZE; start + Long.BYTES < file.length;) {
            var input = CodedInputStream.newInstance(file, start, file.length - start);
            int length = input.readRawVarint32();
            int end = start + input.getTotalBytesRead() + length;
            if (length <= 0 || end + Integer.BYTES > file.length) {
                return;
            }
            CRC32C checksum = new CRC32C();
            checksum.update(file, start, end - start);
            if ((int) checksum.getValue() != ByteBuffer.wrap(file).getInt(end)) {
                return;
            }
            LogEntryProto entry = LogEntryProto.parseFrom(input.readRawBytes(length));
            entries.put(entry.getIndex() + 1, entry);
            noteConfiguration(entry);
            start = end + Integer.BYTES;
        }
    }

    private void noteConfiguration(LogEntryProto entry) {
        if (entry.hasConfigurationEntry()
                && (configuration == null || entry.getIndex() > configuration.getIndex())) {
            configuration = entry;
        }
    }

    @Override
    public Status status() {
        return status;
    }

    @Override
    public Entry entry(long index) {
        return View.describe(entries.get(index));
    }

    @Override
    public void receive(int from, byte[] packet) {
        throw new UnsupportedOperationException("a probe gets no packets");
    }

    @Override
    public void propose(long request, byte[] command) {
        throw new UnsupportedOperationException("a probe gets no commands");
    }
}
