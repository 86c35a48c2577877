import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import raftsim.CommandHeader;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.DisconnectHandler;
import raftsim.Entry;
import raftsim.Host;
import raftsim.HostFile;
import raftsim.HostLogging;
import raftsim.Members;
import raftsim.Node;
import raftsim.Outcome;
import raftsim.Promise;
import raftsim.Raftsim;
import raftsim.Role;
import raftsim.ShutdownHandler;
import raftsim.Status;
import raftsim.Verdict;

/** A node that makes every call of the protocol, for transcript.txt. */
final class Calls implements Node, DisconnectHandler, ShutdownHandler {
    private static Host first;

    private final Host host;
    private final List<Entry> log = new ArrayList<>();
    private Status status = new Status();
    private int base;

    public static void main(String[] arguments) throws IOException {
        Duration micro = Duration.ofNanos(1000);
        HostLogging.install();
        Raftsim.serve(Declaration.level(3)
                .capabilities(Declaration.Capability.values())
                .requirements(Declaration.Requirement.values())
                .variations(Declaration.Variation.values())
                .commandMax(100)
                .firstIndex(1L << 52)
                .timeouts(micro.multipliedBy(1000), micro.multipliedBy(2000), micro.multipliedBy(3))
                .electionQuorum(0, 0, 0, 0, 3)
                .commitQuorum(0, 0, 0, 0, 2), Calls::new);
    }

    private Calls(Host host, Config config) {
        this.host = host;
        first = first == null ? host : first;
        assert !config.isProbe() : "probe 7\n  fails";
        host.log(config + " at " + host.clock().instant() + ", " + host.random().nextInt());
    }

    @Override
    public void receive(int from, byte[] packet) {
        Host.current().send(from, packet, "echo \"\\\t\0 at " + host.now());
        if (packet.length > 0) {
            host.send(1, packet, null, Promise.vote(31, 32));
            host.send(1, packet, null, Promise.append(33, 34, 35));
            host.send(1, packet, null, Promise.preVote(36, 37));
        }
    }

    @Override
    public void propose(long request, byte[] command) {
        host.log(CommandHeader.parse(command));
        host.apply(41, new byte[] {1});
        host.apply(42, new byte[] {2}, Verdict.DUPLICATE);
        host.apply(43, new byte[] {3}, Verdict.EXPIRED);
        host.reply(request, Outcome.OK);
        host.reply(request, Outcome.NO_SESSION);
        log.add(Entry.of(1, new byte[0]));
        log.add(Entry.of(1, command));
    }

    @Override
    public void synced(long token) {
        host.setTimer(token, Duration.ofNanos(44_001));
        host.cancelTimer(45);
    }

    @Override
    public void compact() {
        host.restore(46, host.snapshot());
        base = 1;
    }

    @Override
    public void read(long request) {
        host.reply(request, Outcome.BY_LEASE);
        log.set(1, new Entry(2, 0, Members.NONE));
    }

    @Override
    public void openSession(long request) {
        host.reply(request, Outcome.OK, 47);
        base = 0;
    }

    @Override
    public void change(long request, Members wanted, boolean isJoint) {
        host.reply(request, isJoint ? Outcome.UNKNOWN : Outcome.OK);
        log.add(new Entry(2, 0, new Members(wanted.voters(), Set.of(5), wanted.learners())));
    }

    @Override
    public void transfer(long request, int target) {
        host.reply(request, Outcome.REFUSED, target);
        host.exit();
        status.role(Role.PRE_CANDIDATE).vote(51).leader(52).term(53).commit(54)
                .members(log.remove(2).members()).transfer(58).match(3, 61).match(1, 60)
                .next(3, 63).next(1, 62).isRecovering(true);
    }

    @Override
    public void disconnectedFrom(int peer) {
        host.log("disconnected from " + peer);
    }

    @Override
    public void beginShutdown() {
        host.exit();
    }

    @Override
    public void timer(long timer) throws IOException {
        if (timer == 0) {
            if (host.wall().getEpochSecond() != 7) {
                throw new IllegalStateException("wrong wall clock");
            }
            Duration deadline = host.now().plusMillis(5);
            while (host.now().compareTo(deadline) < 0) {
                Thread.onSpinWait();
            }
            HostFile file = host.open("f", HostFile.Open.values());
            file.sync();
            file.syncAsync(81);
            host.syncDirectory(".");
            host.syncDirectoryAsync(".", 82);
            host.link("f", "g");
            host.log(List.of(host.stat("."), file.stat()));
            host.log(host.list("."));
            file.write(ByteBuffer.allocate(1), 7);
        } else if (timer == 2) {
            host.log(host.schedule());
            host.executor().schedule(() -> host.log(host.schedule()), Duration.ofMillis(1));
            host.executor().execute(() -> host.executor().execute(() -> host.log("third")));
            host.executor().execute(() -> Logger.getGlobal().info("second"));
            Logger.getGlobal().log(Level.WARNING, "first", new IOException());
        } else if (timer == 3) {
            Logger.getGlobal().info("not traced");
            Logger.getGlobal().log(Level.SEVERE, "caught", new IOException("swallowed"));
        } else if (timer == 4) {
            log.addAll(List.of(Entry.of(1, new byte[0]), Entry.of(3, new byte[0])));
        } else if (timer == 5) {
            log.set(0, Entry.of(2, new byte[0]));
            host.open("f").write(ByteBuffer.allocate(1), 0);
        } else {
            first.cancelTimer(timer);
        }
    }

    @Override
    public Status status() {
        Status result = status.base(base, base).last(log.size());
        status = new Status();
        return result;
    }

    @Override
    public Entry entry(long index) {
        return log.get((int) index - 1);
    }

    @Override
    public String stacks() {
        return "task 1";
    }

    @Override
    public void stop() {
        host.send(1, new byte[0], "after stop");
    }
}
