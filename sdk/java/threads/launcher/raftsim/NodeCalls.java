package raftsim;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.RuntimeMXBean;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.management.MBeanServer;
import jdk.internal.raftsim.ClockHooks;
import jdk.internal.raftsim.Incarnation;
import jdk.internal.raftsim.Observers;

/**
 * What a node's classes call instead of the SDK's methods, and of the JDK's outside java.base. It
 * is public only for them.
 */
public final class NodeCalls {
    private static final Map<String, DirectMethodHandleDesc> REPLACEMENTS = new HashMap<>();
    private static final Map<String, Object> ENUM_CONSTANTS = new HashMap<>();

    /** Marks the replacement of a method that has the same name, and takes its receiver first. */
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Of {
        String value();
    }

    static {
        for (Method method : NodeCalls.class.getDeclaredMethods()) {
            if (method.isAnnotationPresent(Of.class)) {
                add(method.getAnnotation(Of.class).value(), method.getName(), method);
            }
        }
        // These are the patched JDK's wrappers of public native methods.
        for (Class<?> type : List.of(System.class, Runtime.class, Thread.class)) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().endsWith(CallRewriter.HOOKED)) {
                    add(type.getName(), method.getName().replace(CallRewriter.HOOKED, ""), method);
                }
            }
        }
    }

    private NodeCalls() {}

    private static void add(String owner, String name, Method method) {
        MethodTypeDesc type = MethodType.methodType(method.getReturnType(),
                method.getParameterTypes()).describeConstable().orElseThrow();
        boolean hasReceiver = type.parameterCount() > 0
                && type.parameterType(0).equals(ClassDesc.of(owner));
        String original = (hasReceiver ? type.dropParameterTypes(0, 1) : type).descriptorString();
        REPLACEMENTS.put(owner.replace('.', '/') + "." + name + original, CallRewriter.staticMethod(
                ClassDesc.of(method.getDeclaringClass().getName()), method.getName(), type));
    }

    static DirectMethodHandleDesc replacement(String owner, String name, String type) {
        // A subclass of Thread is the owner of this method in its own calls.
        String declarer = name.equals("holdsLock") ? "java/lang/Thread" : owner;
        return REPLACEMENTS.get(declarer + "." + name + type);
    }

    // ---- the SDK ----

    @Of("raftsim.Raftsim")
    public static void serve(Declaration declaration, Node.Factory factory) {
        ThreadedMain.declaration = declaration;
        ThreadedMain.factory = factory;
        while (true) {
            LockSupport.park();
        }
    }

    /** The node's toString runs only in a traced run, and may take locks. */
    @Of("raftsim.Host")
    public static void log(Host host, Object text) {
        Observers.begin();
        try {
            host.log(text);
        } finally {
            Observers.end();
        }
    }

    @Of("raftsim.Host")
    public static void send(Host host, int to, byte[] packet, Object label, Promise promise) {
        Observers.begin();
        try {
            host.send(to, packet, label, promise);
        } finally {
            Observers.end();
        }
    }

    @Of("raftsim.Host")
    public static void send(Host host, int to, byte[] packet, Object label) {
        send(host, to, packet, label, null);
    }

    // ---- enums ----

    /** Returns the object that the first incarnation has allocated for this constant. */
    public static Object enumConstant(Object allocated, String key) {
        return ENUM_CONSTANTS.computeIfAbsent(key, _ -> allocated);
    }

    // ---- the module java.logging ----

    /** A library adds its handlers to a logger that lacks them, so each node needs its own. */
    @Of("java.util.logging.Logger")
    public static Logger getLogger(String name) {
        return Incarnation.copyOf("logger " + name, Logger.getLogger(name), real -> {
            Logger copy = new Logger(name, null) {};
            copy.setLevel(real.getLevel());
            copy.setFilter(real.getFilter());
            copy.setUseParentHandlers(real.getUseParentHandlers());
            List.of(real.getHandlers()).forEach(copy::addHandler);
            if (!name.isEmpty()) {
                copy.setParent(getLogger(name.substring(0, Math.max(name.lastIndexOf('.'), 0))));
            }
            return copy;
        });
    }

    /** A traced run, in which HostLogging lowers the level, must take the same path as others. */
    @Of("java.util.logging.Logger")
    public static boolean isLoggable(Logger logger, Level level) {
        return logger.isLoggable(level) || HostLogging.isTraced(level);
    }

    // ---- the module java.management ----

    /** The real server would keep dead nodes alive, and refuse their names to later ones. */
    @Of("java.lang.management.ManagementFactory")
    public static MBeanServer getPlatformMBeanServer() {
        Map<Class<?>, Object> results = Map.of(boolean.class, false, int.class, 0,
                Integer.class, 0, Set.class, Set.of(), String.class, "raftsim");
        return (MBeanServer) Proxy.newProxyInstance(null, new Class<?>[] {MBeanServer.class},
                (_, method, _) -> results.get(method.getReturnType()));
    }

    @Of("java.lang.management.ManagementFactory")
    public static List<GarbageCollectorMXBean> getGarbageCollectorMXBeans() {
        return List.of();
    }

    @Of("java.lang.management.ManagementFactory")
    public static List<MemoryPoolMXBean> getMemoryPoolMXBeans() {
        return List.of();
    }

    @Of("java.lang.management.MemoryMXBean")
    public static MemoryUsage getHeapMemoryUsage(MemoryMXBean bean) {
        long size = Runtime.getRuntime().maxMemory();
        return new MemoryUsage(size, 0, size, size);
    }

    @Of("java.lang.management.MemoryMXBean")
    public static MemoryUsage getNonHeapMemoryUsage(MemoryMXBean bean) {
        return getHeapMemoryUsage(bean);
    }

    @Of("java.lang.management.OperatingSystemMXBean")
    public static double getSystemLoadAverage(OperatingSystemMXBean bean) {
        return 0;
    }

    @Of("java.lang.management.RuntimeMXBean")
    public static String getName(RuntimeMXBean bean) {
        return "1@localhost";
    }

    @Of("java.lang.management.RuntimeMXBean")
    public static long getUptime(RuntimeMXBean bean) {
        return ClockHooks.nanoTime() / 1_000_000;
    }

    @Of("java.lang.management.RuntimeMXBean")
    public static long getStartTime(RuntimeMXBean bean) {
        return ClockHooks.currentTimeMillis() - getUptime(bean);
    }
}
