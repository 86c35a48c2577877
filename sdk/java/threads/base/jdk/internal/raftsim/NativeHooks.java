package jdk.internal.raftsim;

/**
 * Many libraries try native code, and fall back to Java. So these calls fail as on a system that
 * lacks the code, and are findings only if their exception ends the node.
 */
public final class NativeHooks {
    private NativeHooks() {}

    /** The cause of those exceptions. */
    static final class Unsupported extends Exception {
        private static final long serialVersionUID = 1;

        final transient Failure failure;

        private Unsupported(Failure failure) {
            super(failure.text());
            this.failure = failure;
        }
    }

    /** The condition of these hooks. */
    public static boolean isCalledByNode() {
        return ProcessHooks.isCalledByNode();
    }

    @Replaces(in = "java.lang.Runtime", names = {"load0", "loadLibrary0"}, when = "isCalledByNode")
    public static void loadLibrary() throws Throwable {
        Unsupported cause = announce();
        throw new UnsatisfiedLinkError(cause.getMessage()).initCause(cause);
    }

    @Replaces(in = "jdk.internal.loader.RawNativeLibraries", when = "isCalledByNode")
    public static void load() {
        throw new IllegalArgumentException(announce());
    }

    @Replaces(in = "jdk.internal.foreign.abi.AbstractLinker", when = "isCalledByNode")
    public static void downcallHandle() {
        throw new UnsupportedOperationException(announce());
    }

    /** The line in the trace explains a node that swallows the exception and then does nothing. */
    private static Unsupported announce() {
        Failure failure = Failure.unsupported(Stacks.callee(new Throwable().getStackTrace()));
        System.err.println(failure.text());
        return new Unsupported(failure);
    }
}
