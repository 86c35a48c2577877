package jdk.internal.raftsim;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TimeZone;

/** Gives each node its own defaults and registries. It starts with the main method's defaults. */
public final class DefaultHooks {
    private static final String SYSTEM = "java.lang.System";
    private static final String ZONE = "java.util.TimeZone";
    private static final String LOCALE = "java.util.Locale";

    private DefaultHooks() {}

    /** The real defaults at the time of its creation, which must be outside the nodes. */
    static final class Defaults {
        TimeZone zone = TimeZone.getDefault(); // Its first call may set a property.
        Properties properties = (Properties) System.getProperties().clone();
        Locale locale = Locale.getDefault();
        Locale display = Locale.getDefault(Locale.Category.DISPLAY);
        Locale format = Locale.getDefault(Locale.Category.FORMAT);
    }

    private static Defaults initial() {
        return Scheduler.outside(Defaults::new);
    }

    private static Defaults own() {
        return Incarnation.current().defaults;
    }

    /** The main method changes the real defaults. */
    public static boolean isNode() {
        return Scheduler.isInside() && Incarnation.current() != Incarnation.setup;
    }

    @Replaces(in = SYSTEM, when = "isNode")
    public static Properties props() {
        return own().properties;
    }

    @Replaces(in = SYSTEM, when = "isNode")
    public static void setProperties(Properties properties) {
        own().properties = properties == null ? initial().properties : properties;
    }

    @Replaces(in = ZONE, when = "isNode")
    public static TimeZone defaultTimeZone() {
        return own().zone;
    }

    @Replaces(in = ZONE, when = "isNode")
    public static void setDefault(TimeZone zone) {
        own().zone = zone == null ? initial().zone : (TimeZone) zone.clone();
    }

    @Replaces(in = LOCALE, when = "isNode")
    public static void setDefault(Locale locale) {
        setDefault(Locale.Category.DISPLAY, locale);
        setDefault(Locale.Category.FORMAT, locale);
        own().locale = locale;
    }

    @Replaces(in = LOCALE, when = "isNode")
    public static void setDefault(Locale.Category category, Locale locale) {
        if (category.equals(Locale.Category.DISPLAY)) {
            own().display = Objects.requireNonNull(locale);
        } else {
            own().format = Objects.requireNonNull(locale);
        }
    }

    @Replaces(in = LOCALE, when = "isNode")
    public static Locale defaultLocale() {
        return own().locale;
    }

    @Replaces(in = LOCALE, when = "isNode")
    public static Locale getDefault(Locale.Category category) {
        return category.equals(Locale.Category.DISPLAY) ? own().display : own().format;
    }

    @Replaces(in = "java.util.logging.FileHandler", names = "locks")
    public static Set<?> openLogFiles() {
        return Incarnation.current().singleton("log files", HashSet::new);
    }

    @Replaces(in = "jdk.nio.zipfs.ZipFileSystemProvider", names = "filesystems")
    public static Map<?, ?> openZipFileSystems() {
        return Incarnation.current().singleton("zip file systems", HashMap::new);
    }
}
