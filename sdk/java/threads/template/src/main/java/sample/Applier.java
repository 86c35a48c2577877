package sample;

import java.util.function.ObjLongConsumer;

/** Passes committed commands to the state machine, in a thread of its own. */
final class Applier {
    private final Raft raft;
    private final ObjLongConsumer<byte[]> machine;
    private long commit;

    Applier(Raft raft, ObjLongConsumer<byte[]> machine) {
        this.raft = raft;
        this.machine = machine;
    }

    /** The Raft calls this under its own lock, so this class must not call back under this one. */
    synchronized void commit(long index) {
        commit = index;
        notifyAll();
    }

    private synchronized void awaitCommit(long index) throws InterruptedException {
        while (commit < index) {
            wait();
        }
    }

    void run() throws InterruptedException {
        for (long index = 1; true; index++) {
            awaitCommit(index);
            apply(index);
        }
    }

    private void apply(long index) {
        byte[] command = raft.entry(index).command();
        if (command.length > 0) {
            machine.accept(command, index);
        }
    }
}
