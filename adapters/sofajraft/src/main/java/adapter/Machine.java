package adapter;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.util.Utils;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import raftsim.Host;

/** Passes commands on to the host's state machine, and keeps each snapshot in one file. */
final class Machine extends StateMachineAdapter {
    private static final String FILE = "state";

    private final Host host;

    Machine(Host host) {
        this.host = host;
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    @Override
    public void onApply(Iterator commands) {
        for (; commands.hasNext(); commands.next()) {
            host.apply(commands.getIndex(), bytes(commands.getData()));
            if (commands.done() != null) {
                commands.done().run(Status.OK());
            }
        }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        try {
            Utils.fsync(Files.write(Path.of(writer.getPath(), FILE), host.snapshot()).toFile());
        } catch (IOException error) {
            host.panic(error);
        }
        writer.addFile(FILE);
        done.run(Status.OK());
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try {
            host.restore(reader.load().getLastIncludedIndex(),
                    Files.readAllBytes(Path.of(reader.getPath(), FILE)));
        } catch (IOException error) {
            host.panic(error);
        }
        return true;
    }

    /** After this call, the node does nothing until it is restarted. */
    @Override
    public void onError(RaftException error) {
        host.panic(error.getType().toString(), error.getStatus().toString());
    }
}
