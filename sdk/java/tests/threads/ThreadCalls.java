import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Uses threads, clocks and random sources, and asserts what Java promises of them. */
final class ThreadCalls {
    private static final long MILLISECOND = 1_000_000;
    static int calls;
    private static volatile boolean isSet;

    private ThreadCalls() {}

    /** It runs once in each incarnation, whose static fields must be new. */
    static void all() throws Exception {
        assert ++calls == 1 && System.setProperty("called", "yes") == null;
        assert ThreadCalls.class.getDeclaredField("calls").get(null).equals(1);
        clocks();
        monitors();
        pools();
        polls();
        interfaces();
    }

    private static void interfaces() throws Exception {
        NetworkInterface lo = NetworkInterface.getByName("lo");
        assert Collections.list(NetworkInterface.getNetworkInterfaces()).equals(List.of(lo));
        assert lo.equals(NetworkInterface.getByInetAddress(InetAddress.getLocalHost()));
        assert lo.equals(NetworkInterface.getByIndex(lo.getIndex()));
        assert NetworkInterface.getByName("eth0") == null && NetworkInterface.getByIndex(2) == null;
        assert lo.isUp() && lo.isLoopback() && !lo.isPointToPoint() && !lo.supportsMulticast();
        assert lo.getHardwareAddress() == null && lo.getMTU() == 65_536;
        assert lo.getInterfaceAddresses().get(0).getNetworkPrefixLength() == 8;
        assert !lo.getSubInterfaces().hasMoreElements();
    }

    private static void clocks() throws Exception {
        LongSupplier reference = System::nanoTime;
        long start = reference.getAsLong();
        Instant wall = Instant.now();
        Thread.sleep(7);
        assert reference.getAsLong() - start == 7 * MILLISECOND;
        assert Duration.between(wall, Instant.now()).toMillis() == 7;
        assert new Date().getTime() == Instant.now().toEpochMilli();

        SynchronousQueue<Long> fired = new SynchronousQueue<>();
        new Timer().schedule(new TimerTask() {
            @Override
            public void run() {
                fired.offer(System.nanoTime());
            }
        }, 20);
        assert (fired.take() - start) / MILLISECOND == 27;

        // Most of these ticks get no event of their own, but each sees its exact time.
        start = System.nanoTime();
        for (int tick = 1; tick <= 300; tick++) {
            Thread.sleep(1);
            assert System.nanoTime() - start == tick * MILLISECOND;
        }
    }

    private static void monitors() throws Exception {
        Object lock = new Object();
        FutureTask<Boolean> waiter = new FutureTask<>(() -> {
            synchronized (lock) {
                lock.wait();
                try {
                    lock.wait();
                } catch (InterruptedException expected) {
                    return Thread.holdsLock(lock);
                }
                return false;
            }
        });
        Thread thread = new Thread(waiter);
        thread.start();
        Thread.yield();
        assert thread.isAlive() && thread.getState() == Thread.State.WAITING;
        assert thread.getStackTrace().length > 0;
        Runnable notifier = lock::notify;
        synchronized (lock) {
            notifier.run();
        }
        thread.join(1);
        thread.interrupt();
        thread.join();
        assert waiter.get() && !thread.isAlive() && !Thread.holdsLock(lock);
    }

    private static void pools() throws Exception {
        assert IntStream.range(0, 1000).parallel().sum() == 499_500;
        assert CompletableFuture.supplyAsync(() -> calls).get() == 1;
        assert new CompletableFuture<>().completeOnTimeout(2, 5, TimeUnit.MILLISECONDS).get()
                .equals(2);
        assert Executors.newScheduledThreadPool(1)
                .schedule(() -> calls, 3, TimeUnit.MILLISECONDS).get() == 1;
        ExecutorService virtual = (ExecutorService)
                Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        assert virtual.submit(() -> calls).get() == 1;
        WeakReference<Object> weak = new WeakReference<>(new Object());
        System.gc();
        assert weak.get() != null;
    }

    private static void polls() {
        CompletableFuture.delayedExecutor(3, TimeUnit.MILLISECONDS).execute(() -> isSet = true);
        while (!isSet) {
            Thread.onSpinWait();
        }
    }

    /** Returns values that differ between real processes, and must follow from the seed. */
    static String draws() {
        List<Integer> shuffled = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8));
        Collections.shuffle(shuffled);
        return List.of(new Random().nextInt(), Math.random(), new SplittableRandom().nextInt(),
                ThreadLocalRandom.current().nextInt(), new SecureRandom().nextInt(),
                CompletableFuture.supplyAsync(() -> ThreadLocalRandom.current().nextInt()).join(),
                RandomGenerator.getDefault().nextInt(),
                UUID.randomUUID(), shuffled, Set.of(1, 2, 3, 4, 5, 6, 7), new Object(),
                new HashSet<>(List.of(TimeUnit.values())), new Thread().getName(),
                Executors.defaultThreadFactory().newThread(() -> {}).getName(),
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                ProcessHandle.current().pid(), System.currentTimeMillis()).toString();
    }
}
