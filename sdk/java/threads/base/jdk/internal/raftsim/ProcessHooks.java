package jdk.internal.raftsim;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Hides the real process and machine from a node, and refuses what is not simulated. */
public final class ProcessHooks {
    private static final String RUNTIME = "java.lang.Runtime";
    private static final String QUEUE = "java.lang.ref.ReferenceQueue";
    private static final String INTERFACE = "java.net.NetworkInterface";

    private static ClassLoader nodeLoader;

    private ProcessHooks() {}

    /** Sets the loader of the node's class path. */
    public static void setClassLoader(ClassLoader loader) {
        nodeLoader = loader;
    }

    @Replaces(in = "java.lang.ClassLoader")
    public static ClassLoader getSystemClassLoader() {
        return nodeLoader;
    }

    /** Precedes each native method for files, sockets or processes that has no hook. */
    public static void refuseNative() {
        if (isCalledByNode()) {
            refuse();
        }
    }

    /** Ends the node with a finding that names the method which it has called. */
    @Replaces(in = {"java.lang.ProcessBuilder", "java.util.prefs.Preferences",
        "com.sun.management.internal.HotSpotDiagnostic",
        "com.sun.management.internal.DiagnosticCommandImpl", "jdk.jfr.FlightRecorder"},
            names = {"start", "userRoot", "systemRoot", "dumpHeap", "setVMOption", "invoke",
                "getFlightRecorder"},
            when = "isCalledByNode")
    public static void refuse() {
        refuse(Stacks.callee(new Throwable().getStackTrace()));
    }

    /** Ends the node with a finding that names this call. */
    public static void refuse(String call) {
        Scheduler.fail(Failure.unsupported(call));
    }

    /** An initializer of the JDK loads its own libraries, and asks what the system supports. */
    public static boolean isCalledByNode() {
        return Scheduler.isInside() && !isInJdkInitializer();
    }

    static boolean isInJdkInitializer() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            if (frame.getMethodName().equals("<clinit>")) {
                return frame.getModuleName() != null;
            }
        }
        return false;
    }

    @Replaces(in = RUNTIME, names = {"exit", "halt"})
    public static void exit(Runtime runtime, int status) {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        Scheduler.fail(new Failure("exit in " + Stacks.method(stack),
                Stacks.place(stack) + " ends the process with the status " + status));
    }

    /** A node gets no signals, ends only by a crash, and sees no collection and no container. */
    @Replaces(in = {RUNTIME, "java.io.File", "jdk.internal.misc.Signal",
        "jdk.internal.platform.Container"}, names = {"addShutdownHook", "removeShutdownHook",
            "deleteOnExit", "handle", "gc", "metrics"})
    public static void ignore() {}

    @Replaces(in = RUNTIME, names = {"freeMemory", "totalMemory"})
    public static long memory(Runtime runtime) {
        return runtime.maxMemory();
    }

    @Replaces(in = "java.lang.ProcessHandleImpl")
    public static long pid() {
        return 1;
    }

    // ---- the garbage collector ----

    @Replaces(in = "java.lang.ref.Reference", names = "<init>")
    public static void retain(Object referent, ReferenceQueue<?> queue) {
        // Each thread has such references, and no program can tell when they are cleared.
        if (!(referent instanceof ThreadLocal)) {
            Incarnation.current().referents.add(referent);
        }
    }

    /** The JVM's own threads use such queues too, so their real monitors must stay. */
    @Replaces(in = QUEUE)
    public static Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
        return remove(queue, 0);
    }

    @Replaces(in = QUEUE)
    public static Reference<?> remove(ReferenceQueue<?> queue, long millis)
            throws InterruptedException {
        long start = ClockHooks.nanoTime();
        Monitors.enter(queue);
        try {
            Reference<?> next = queue.poll();
            for (long left = millis; next == null && (millis == 0 || left != 0);) {
                Monitors.monitorWait(queue, left);
                next = queue.poll();
                left = Math.max(millis - (ClockHooks.nanoTime() - start) / 1_000_000, 0);
            }
            return next;
        } finally {
            Monitors.exit(queue);
        }
    }

    @Replaces(in = QUEUE, precedes = true)
    public static void enqueue(ReferenceQueue<?> queue) {
        Monitors.wakeAll(queue);
    }

    /** The cleaner's real thread must not run a node's code. */
    public static boolean isActionOfNode(Object cleaner, Object object, Runnable action) {
        return Scheduler.isInside() && !action.getClass().getModule().isNamed();
    }

    @Replaces(in = "java.lang.ref.Cleaner", when = "isActionOfNode")
    public static Cleaner.Cleanable register(Object cleaner, Object object, Runnable action) {
        AtomicBoolean isClean = new AtomicBoolean();
        return () -> {
            if (!isClean.getAndSet(true)) {
                action.run();
            }
        };
    }

    // ---- names: libraries look up addresses even if their transport is replaced ----

    @Replaces(in = "java.net.InetAddress", names = {"getLocalHost", "getLoopbackAddress"})
    public static InetAddress getLocalHost() throws UnknownHostException {
        return InetAddress.getByAddress("localhost", new byte[] {127, 0, 0, 1});
    }

    @Replaces(in = "java.net.InetAddress")
    public static InetAddress[] getAllByName0(String name) throws UnknownHostException {
        if (!name.equals("localhost")) {
            throw new UnknownHostException(name + ": Name or service not known");
        }
        return new InetAddress[] {getLocalHost()};
    }

    @Replaces(in = "java.net.InetAddress")
    public static String getHostFromNameService(InetAddress address) {
        return address.isLoopbackAddress() ? "localhost" : address.getHostAddress();
    }

    // ---- the only network interface is the loopback, as Linux describes it ----

    @Replaces(in = INTERFACE)
    public static NetworkInterface[] getAll() throws Exception {
        Object binding = Fields.UNSAFE.allocateInstance(InterfaceAddress.class);
        Fields.setReference(binding, "address", getLocalHost());
        Fields.UNSAFE.putShort(
                binding, Fields.offset(InterfaceAddress.class, "maskLength"), (short) 8);
        Object loopback = Fields.UNSAFE.allocateInstance(NetworkInterface.class);
        Fields.setReference(loopback, "name", "lo");
        Fields.setReference(loopback, "displayName", "lo");
        Fields.setInt(loopback, "index", 1);
        Fields.setReference(loopback, "addrs", new InetAddress[] {getLocalHost()});
        Fields.setReference(
                loopback, "bindings", new InterfaceAddress[] {(InterfaceAddress) binding});
        Fields.setReference(loopback, "childs", new NetworkInterface[0]);
        return new NetworkInterface[] {(NetworkInterface) loopback};
    }

    @Replaces(in = INTERFACE, names = {"getByName0", "getByInetAddress0"})
    public static NetworkInterface findInterface(Object key) throws Exception {
        return key.equals("lo") || key.equals(getLocalHost()) ? getAll()[0] : null;
    }

    @Replaces(in = INTERFACE)
    public static NetworkInterface getByIndex0(int index) throws Exception {
        return index == 1 ? getAll()[0] : null;
    }

    @Replaces(in = INTERFACE, names = {"isUp0", "isLoopback0"})
    public static boolean hasProperty() {
        return true;
    }

    @Replaces(in = INTERFACE, names = {"isP2P0", "supportsMulticast0", "getMacAddr0"})
    public static void lacksProperty() {}

    @Replaces(in = INTERFACE, names = "getMTU0")
    public static int getMtu() {
        return 65_536;
    }
}
