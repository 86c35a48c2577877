package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.List;

/** Decides which file a node means. Its disk is the root, which is also its working directory. */
public final class FilePaths {
    private static String[] realRoots;

    private FilePaths() {}

    /** Sets the absolute paths of the JDK and the class path, which nodes must be able to read. */
    public static void setRealRoots(List<String> roots) {
        realRoots = roots.toArray(String[]::new);
    }

    /** Returns whether a read of this path goes to the simulated disk. Every change does. */
    public static boolean isSimulated(String path) {
        if (!Scheduler.isInside()) {
            return false;
        }
        String normal = normalize(path);
        for (String root : realRoots) {
            if (normal.startsWith(root)
                    && (normal.length() == root.length() || normal.charAt(root.length()) == '/')) {
                return false;
            }
        }
        // The JDK's initializers run only in one node of a JVM, and must not reach its disk.
        boolean isOfSystem = normal.startsWith("/dev/") || normal.startsWith("/etc/")
                || normal.startsWith("/proc/") || normal.startsWith("/sys/");
        return !(isOfSystem && ProcessHooks.isInJdkInitializer());
    }

    /** Returns an absolute path without dots and repeated slashes. There are no symbolic links. */
    public static String normalize(String path) {
        if (path.startsWith("/") && !path.contains("/.") && !path.contains("//")
                && !path.endsWith("/")) {
            return path;
        }
        List<String> names = new ArrayList<>();
        for (String name : path.split("/")) {
            if (name.equals("..") && !names.isEmpty()) {
                names.removeLast();
            } else if (!name.isEmpty() && !name.equals(".") && !name.equals("..")) {
                names.add(name);
            }
        }
        return "/" + String.join("/", names);
    }
}
