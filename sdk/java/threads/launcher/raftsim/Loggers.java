package raftsim;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import jdk.internal.raftsim.Failure;
import jdk.internal.raftsim.Scheduler;

/**
 * All nodes share the logging frameworks, whose configuration would dominate each start. A file or
 * thread of an appender would belong to one node and end with it. So the frameworks get a
 * configuration that only prints, and raftsim adds the output to its traces.
 */
public final class Loggers {
    static final List<String> PACKAGES = List.of(
            "org/slf4j", "ch/qos/logback", "org/apache/logging", "org/apache/log4j");

    private static final Map<String, String> PROPERTIES = Map.of(
            "logback.configurationFile", "raftsim-loggers/logback.xml",
            "log4j.configuration", "raftsim-loggers/log4j.properties",
            "log4j2.contextSelector",
            "org.apache.logging.log4j.core.selector.ClassLoaderContextSelector",
            "org.slf4j.simpleLogger.logFile", "System.err");

    private static final List<String> FACTORIES = List.of("org.slf4j.LoggerFactory",
            "org.apache.logging.log4j.LogManager", "org.apache.log4j.LogManager");

    private static final Set<String> LOG_CALLS = Set.of("trace", "debug", "info", "warn",
            "warning", "error", "severe", "fatal", "log", "logp");

    private static final Set<String> RESOURCE_CALLS = Set.of("java/lang/Thread.start",
            "com/lmax/disruptor/dsl/Disruptor.start", "java/io/FileOutputStream.<init>",
            "java/io/RandomAccessFile.<init>");

    private Loggers() {}

    static boolean contains(String type) {
        return PACKAGES.stream().anyMatch(name -> type.startsWith(name + "/"));
    }

    /** Returns whether a method formats a line, which it may do only in a traced run. */
    static boolean formats(String type, String method) {
        return LOG_CALLS.contains(method)
                && (contains(type) || type.equals("java/util/logging/Logger"));
    }

    static boolean takesResource(String type, String method) {
        return RESOURCE_CALLS.contains(type + "." + method);
    }

    /** The JVM's options and the main method may name another configuration. */
    static void setDefaults() {
        // Log4j 2 has two names for this property.
        System.getProperties().putIfAbsent("log4j2.configurationFile", System.getProperty(
                "log4j.configurationFile", "classpath:raftsim-loggers/log4j2.properties"));
        PROPERTIES.forEach(System.getProperties()::putIfAbsent);
    }

    /** The first node that logs would otherwise do this, and so differ from the others. */
    static void configure(NodeClasses classes) throws ReflectiveOperationException {
        for (String name : FACTORIES) {
            if (classes.findResource(name.replace('.', '/') + ".class") != null) {
                classes.loadClass(name).getMethod("getLogger", String.class).invoke(null, "");
            }
        }
    }

    /** Precedes a call with which a framework opens a file or starts a thread. */
    public static void refuse() {
        List<String> callers = Stream.of(new Throwable().getStackTrace()).skip(1)
                .map(frame -> frame.getClassName().replaceAll(".*\\.|\\$.*", "")).toList();
        String appender = callers.stream().filter(name -> name.contains("Appender")).findFirst()
                .orElse(callers.getFirst());
        Scheduler.fail(new Failure("unsupported call: " + appender, appender
                + " needs a file or a thread, but all nodes share the logger; log to the console"));
    }
}
