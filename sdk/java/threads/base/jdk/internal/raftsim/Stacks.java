package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes where threads are, for findings and traces. */
final class Stacks {
    private static final int FRAMES_MAX = 12;
    private static final int NAMES_MAX = 3;

    private Stacks() {}

    /** Returns the stack of a thread that is not running. */
    static StackTraceElement[] of(Task task) {
        return task.stackWalker().walk(frames -> frames
                .map(StackWalker.StackFrame::toStackTraceElement)
                .toArray(StackTraceElement[]::new));
    }

    /** Threads with equal stacks appear together, and idle workers of pools come last. */
    static String describe(Collection<Task> tasks) {
        Map<String, List<String>> busy = new LinkedHashMap<>();
        Map<String, List<String>> idle = new LinkedHashMap<>();
        for (Task task : tasks) {
            StackTraceElement[] stack = of(task);
            (firstOfNode(stack) < 0 ? idle : busy)
                    .computeIfAbsent(format(stack), _ -> new ArrayList<>())
                    .add('"' + task.thread.getName() + '"');
        }
        busy.putAll(idle);
        List<String> parts = new ArrayList<>();
        busy.forEach((stack, names) -> {
            int shown = Math.min(names.size(), NAMES_MAX);
            String others = shown < names.size() ? " and " + (names.size() - shown) + " more" : "";
            parts.add("thread " + String.join(", ", names.subList(0, shown)) + others + stack);
        });
        return String.join("\n", parts);
    }

    /** Returns a line for each frame, from the call with which the node has entered the JDK. */
    static String format(StackTraceElement[] stack) {
        int first = firstOfNode(stack);
        if (first < 0) {
            return "\n    in the JDK, without code of the node";
        }
        StringBuilder text = new StringBuilder();
        int end = Math.min(stack.length, first + FRAMES_MAX);
        for (int i = Math.max(first - 1, 0); i < end; i++) {
            if (!isOfRuntime(stack[i])) {
                text.append("\n    ").append(stack[i].getClassName()).append('.')
                        .append(stack[i].getMethodName()).append(source(stack[i]));
            }
        }
        return text.toString();
    }

    /** Returns the node's innermost method, in a form that suits a signature. */
    static String method(StackTraceElement[] stack) {
        int first = firstOfNode(stack);
        return first < 0 ? "the JDK" : shortName(stack[first]);
    }

    /** Returns the node's innermost method and its source line. */
    static String place(StackTraceElement[] stack) {
        int first = firstOfNode(stack);
        return first < 0 ? "the JDK" : shortName(stack[first]) + " " + source(stack[first]);
    }

    /** Returns the JDK's method that the node has called. */
    static String callee(StackTraceElement[] stack) {
        return shortName(stack[Math.max(firstOfNode(stack) - 1, 0)]);
    }

    private static int firstOfNode(StackTraceElement[] stack) {
        for (int i = 0; i < stack.length; i++) {
            if (stack[i].getModuleName() == null && !isOfRuntime(stack[i])) {
                return i;
            }
        }
        return -1;
    }

    private static boolean isOfRuntime(StackTraceElement frame) {
        String type = frame.getClassName();
        return type.startsWith("jdk.internal.") || type.startsWith("raftsim.")
                || type.equals(ThreadAccess.class.getName());
    }

    private static String shortName(StackTraceElement frame) {
        String type = frame.getClassName();
        // The number of a lambda changes with unrelated code.
        String method = frame.getMethodName().replaceAll("^lambda\\$|\\$(\\d+|hooked)$", "");
        String simple = type.substring(type.lastIndexOf('.') + 1);
        return method.equals("<init>") ? "new " + simple : simple + "." + method;
    }

    private static String source(StackTraceElement frame) {
        return "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")";
    }
}
