package jdk.internal.raftsim;

/**
 * What has ended a node: an exception, or else a finding of the runtime.
 *
 * @param error the exception, or null
 * @param kind the finding's part of the signature
 * @param text its description
 */
public record Failure(Throwable error, String kind, String text) {
    /** A chain of causes may have a cycle. */
    private static final int CAUSES_MAX = 100;

    /** Creates a finding of the runtime. */
    public Failure(String kind, String text) {
        this(null, kind, text);
    }

    /** An exception that follows from an unsupported call is reported as that call. */
    static Failure of(Throwable error) {
        Throwable cause = error;
        for (int i = 0; i < CAUSES_MAX && cause != null; i++, cause = cause.getCause()) {
            if (cause instanceof NativeHooks.Unsupported unsupported) {
                return unsupported.failure;
            }
        }
        return new Failure(error, error.getClass().getName(), null);
    }

    /** Describes a call that the running thread is making. */
    static Failure unsupported(String call) {
        String place = Stacks.place(new Throwable().getStackTrace());
        return new Failure("unsupported call: " + call,
                place + " calls " + call + ", which raftsim does not simulate");
    }
}
