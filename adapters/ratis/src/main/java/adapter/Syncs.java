package adapter;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.JavaUtils;
import raftsim.Host;

/**
 * Adds syncs that the library omits. Their absence would end almost every run in its first
 * election, and so hide all other bugs. The option missing-syncs is 0 to add all of them, 1 to add
 * none, and 2 to add only those of the vote.
 */
final class Syncs {
    private final boolean coversVotes;
    private final boolean coversData;
    private RaftStorage storage;

    /** The library takes what a crashed process has written for durable. */
    Syncs(Host host) throws IOException {
        coversVotes = host.option("missing-syncs") != 1;
        coversData = host.option("missing-syncs") == 0;
        if (coversData && Settings.DIRECTORY.exists()) {
            syncTree(Settings.DIRECTORY);
        }
    }

    void attach(RaftServer.Division server) throws ReflectiveOperationException {
        storage = server.getRaftStorage();
        if (coversVotes) {
            syncVotes();
        }
        if (coversData) {
            syncReceivedFiles(snapshotManager(server));
        }
    }

    private static Object snapshotManager(Object server) throws ReflectiveOperationException {
        try {
            return Fields.get(Fields.get(server, "state"), "snapshotManager");
        } catch (NoSuchFieldException movedInRelease33) {
            return Fields.get(Fields.get(server, "snapshotInstallationHandler"), "snapshotManager");
        }
    }

    /** The library renames the file with its term and vote, and does not sync the directory. */
    private void syncVotes() throws ReflectiveOperationException {
        AtomicReference<RaftStorageMetadataFile> slot =
                Fields.get(Fields.get(storage, "metaFile"), "ref");
        RaftStorageMetadataFile file = slot.get();
        slot.set(new RaftStorageMetadataFile() {
            @Override
            public RaftStorageMetadata getMetadata() throws IOException {
                return file.getMetadata();
            }

            @Override
            public void persist(RaftStorageMetadata metadata) throws IOException {
                file.persist(metadata);
                sync(storage.getStorageDir().getCurrentDir());
            }
        });
    }

    /** The library asks for the final directory of a snapshot just before it moves it there. */
    private void syncReceivedFiles(Object manager) throws ReflectiveOperationException {
        Supplier<File> directory = Fields.get(manager, "snapshotDir");
        Supplier<File> syncing = () -> JavaUtils.callAsUnchecked(() -> {
            syncTree(storage.getStorageDir().getTmpDir());
            return directory.get();
        });
        Fields.of(manager, "snapshotDir").set(manager, syncing);
    }

    /** The library does not sync that move either. */
    void afterInstallation() throws IOException {
        if (coversData) {
            sync(storage.getStorageDir().getRoot());
        }
    }

    private static void syncTree(File root) throws IOException {
        for (File child : root.listFiles()) {
            if (child.isDirectory()) {
                syncTree(child);
            } else {
                sync(child);
            }
        }
        sync(root);
    }

    static void sync(File file) throws IOException {
        try (FileChannel channel = FileChannel.open(file.toPath())) {
            channel.force(true);
        }
    }
}
