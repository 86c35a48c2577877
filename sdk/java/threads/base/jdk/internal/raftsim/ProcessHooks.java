package jdk.internal.raftsim;

import java.lang.ref.Cleaner;
import java.lang.ref.ReferenceQueue;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;

/** Hides the real process and machine from a node, and refuses what is not simulated. */
public final class ProcessHooks {
    private static final String RUNTIME = "java.lang.Runtime";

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
    @Replaces(in = {RUNTIME, "java.lang.ProcessBuilder", "jdk.internal.loader.RawNativeLibraries",
        "jdk.internal.foreign.abi.AbstractLinker"},
            names = {"load0", "loadLibrary0", "start", "load", "downcallHandle"},
            when = "isCalledByNode")
    public static void refuse() {
        refuse(Stacks.callee(new Throwable().getStackTrace()));
    }

    /** Ends the node with a finding that names this call. */
    public static void refuse(String call) {
        String place = Stacks.place(new Throwable().getStackTrace());
        Scheduler.fail(new Failure("unsupported call: " + call,
                place + " calls " + call + ", which raftsim does not simulate"));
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

    /** A node starts with the properties that the main method has left. */
    @Replaces(in = "java.lang.System", names = "props")
    public static Properties properties() {
        return Incarnation.copyOf("properties", Scheduler.outside(System::getProperties),
                real -> (Properties) real.clone());
    }

    // ---- the garbage collector ----

    @Replaces(in = "java.lang.ref.Reference", names = "<init>")
    public static void retain(Object referent, ReferenceQueue<?> queue) {
        // Each thread has such references, and no program can tell when they are cleared.
        if (!(referent instanceof ThreadLocal)) {
            Incarnation.current().referents.add(referent);
        }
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

    /** The result null means that there is no interface. */
    @Replaces(in = "java.net.NetworkInterface",
            names = {"getAll", "getByName0", "getByInetAddress0"})
    public static void noInterface() {}
}
