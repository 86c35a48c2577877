package raftsim;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Describes an exception for a finding. */
final class Panic {
    /** A stack overflow would have 1,024. */
    private static final int FRAMES_MAX = 40;
    private static final String CALLERS_OF_EVENTS =
            "raftsim\\.(Instance|ThreadedNode)|jdk\\.internal\\.raftsim\\.Task";

    private Panic() {}

    /** Returns the class of the exception, and the innermost method outside the JDK and the SDK. */
    static String kind(Throwable error) {
        String name = simpleName(error.getClass().getName());
        for (StackTraceElement frame : error.getStackTrace()) {
            String type = frame.getClassName();
            if (!type.matches("(java|jdk|sun|raftsim)\\..*")) {
                // The number of a lambda changes with unrelated code.
                String method = frame.getMethodName().replaceAll("^lambda\\$|\\$\\d+$", "");
                return name + " in " + simpleName(type) + "." + method;
            }
        }
        return name;
    }

    /** Returns the message as one line, and then the frames and causes within the event. */
    static String text(Throwable error) {
        StringBuilder text = new StringBuilder();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable cause = error; cause != null && seen.add(cause); cause = cause.getCause()) {
            text.append(cause == error ? "" : "\nCaused by: ");
            text.append(cause.toString().replaceAll("\\s*\\R\\s*", "; "));
            StackTraceElement[] frames = cause.getStackTrace();
            for (int i = 0; i < Math.min(frames.length, FRAMES_MAX); i++) {
                if (frames[i].getClassName().matches(CALLERS_OF_EVENTS)) {
                    break;
                }
                text.append('\n').append(frames[i]);
            }
        }
        return text.toString();
    }

    private static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
