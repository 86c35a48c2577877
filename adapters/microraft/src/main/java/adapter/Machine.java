package adapter;

import io.microraft.statemachine.StateMachine;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import raftsim.Host;

/** Passes operations on to the host's state machine. An empty one is a no-op or a query. */
record Machine(Host host) implements StateMachine {
    static final byte[] NOTHING = {};

    @Override
    public Object runOperation(long index, Object operation) {
        if (operation instanceof byte[] command && command.length > 0) {
            host.apply(index, command);
        }
        return null;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        byte[] state = host.snapshot();
        int count = (int) host.option("snapshot-chunks");
        for (int i = 0; i < count; i++) {
            chunks.accept(Arrays.copyOfRange(
                    state, state.length * i / count, state.length * (i + 1) / count));
        }
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        chunks.forEach(chunk -> state.writeBytes((byte[]) chunk));
        host.restore(index, state.toByteArray());
    }

    @Override
    public Object getNewTermOperation() {
        return NOTHING;
    }
}
