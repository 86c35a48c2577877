package sample;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import raftsim.Codec;
import raftsim.CommandHeader;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.Entry;
import raftsim.Host;
import raftsim.Node;
import raftsim.Outcome;
import raftsim.Raftsim;
import raftsim.Status;

/**
 * Connects the Raft's transport and state machine to the host. Its threads, clocks and files need
 * no adapter. Each event runs in a new thread, and may block.
 */
public final class Adapter implements Node, Messages.Transport {
    /** A request or a reply, with the number of its call. */
    private record Packet(long call, Object message) {}

    private final Host host;
    private final Config config;
    private final Raft raft;
    private final Map<Long, BlockingQueue<Messages.Reply>> calls = new ConcurrentHashMap<>();
    private final Set<Long> requests = ConcurrentHashMap.newKeySet(); // They wait for a reply.

    /** Serves raftsim; node.sh starts this program. */
    public static void main(String[] arguments) throws IOException {
        Declaration declared = Declaration.level(2).capabilities(
                Declaration.Capability.STRICT_NAMES, Declaration.Capability.GARBAGE);
        Raftsim.serve(declared, Adapter::new);
    }

    private Adapter(Host host, Config config) throws IOException {
        this.host = host;
        this.config = config;
        raft = new Raft(config, Path.of("/"), this, this::apply);
        raft.start();
    }

    @Override
    public Messages.Reply call(int peer, Messages.Request request) throws InterruptedException {
        // A counter would restart with the node, which could then take an old reply for a new one.
        long call = ThreadLocalRandom.current().nextLong();
        BlockingQueue<Messages.Reply> reply = new ArrayBlockingQueue<>(1);
        calls.put(call, reply);
        try {
            host.send(peer, Codec.encode(new Packet(call, request)), request);
            return reply.poll(config.electionMin().toNanos() / 2, TimeUnit.NANOSECONDS);
        } finally {
            calls.remove(call);
        }
    }

    @Override
    public void receive(int from, byte[] bytes) throws IOException {
        Packet packet = (Packet) Codec.decode(bytes);
        if (packet.message() instanceof Messages.Request request) {
            Messages.Reply reply = raft.serve(from, request);
            host.send(from, Codec.encode(new Packet(packet.call(), reply)), reply);
        } else {
            BlockingQueue<Messages.Reply> caller = calls.get(packet.call());
            if (caller != null) {
                caller.offer((Messages.Reply) packet.message());
            }
        }
    }

    @Override
    public void propose(long request, byte[] command) throws IOException {
        requests.add(request);
        if (!raft.propose(command)) {
            requests.remove(request);
            host.reply(request, Outcome.REFUSED, raft.view().leader());
        }
    }

    private void apply(byte[] command, long index) {
        host.apply(index, command);
        long request = CommandHeader.parse(command).id();
        if (requests.remove(request)) {
            host.reply(request, Outcome.OK);
        }
    }

    /** It takes the Raft's lock, so raftsim defers the status while a thread holds that. */
    @Override
    public Status status() {
        Raft.View view = raft.view();
        return new Status().role(view.role()).term(view.term()).vote(view.vote())
                .leader(view.leader()).commit(view.commit()).last(view.last());
    }

    @Override
    public Entry entry(long index) {
        Messages.LogEntry entry = raft.entry(index);
        return Entry.of(entry.term(), entry.command());
    }
}
