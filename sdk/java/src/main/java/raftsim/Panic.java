package raftsim;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Describes an exception for a finding. */
final class Panic {
    /** A stack overflow would have 1,024. */
    private static final int FRAMES_MAX = 40;
    private static final String JDK_OR_SDK = "(java|jdk|sun|raftsim)\\..*";
    private static final String CALLERS_OF_EVENTS =
            "raftsim\\.(Instance|ThreadedNode)|jdk\\.internal\\.raftsim\\.Task";

    private Panic() {}

    /** Returns the class of the exception, and the innermost method outside the JDK and the SDK. */
    static String kind(Throwable error) {
        String name = simpleName(error.getClass().getName());
        for (StackTraceElement frame : error.getStackTrace()) {
            String type = frame.getClassName();
            if (!type.matches(JDK_OR_SDK)) {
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

    /**
     * Returns whether the threaded mode has failed outside the node's threads. The rest of the SDK
     * also throws over a node's mistakes, and a node can exhaust the memory.
     */
    static boolean isInternal(Throwable error) {
        List<String> types =
                Stream.of(error.getStackTrace()).map(StackTraceElement::getClassName).toList();
        return types.contains("raftsim.ThreadedNode") && !(error instanceof OutOfMemoryError)
                && types.stream().allMatch(type -> type.matches(JDK_OR_SDK));
    }

    /** Returns one line on an internal error, with raftsim's innermost frame. */
    static String summary(Throwable error) {
        StackTraceElement frame = Stream.of(error.getStackTrace())
                .filter(f -> f.getClassName().contains("raftsim.")).findFirst().orElseThrow();
        return error.getClass().getSimpleName() + " at " + frame.getFileName() + ":"
                + frame.getLineNumber() + ": " + error.getMessage();
    }

    private static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
