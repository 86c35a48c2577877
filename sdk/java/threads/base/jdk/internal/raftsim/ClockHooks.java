package jdk.internal.raftsim;

/** Gives a node its own clocks, on which java.time and all timeouts build. */
public final class ClockHooks {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private ClockHooks() {}

    @Replaces(in = "java.lang.System")
    public static long nanoTime() {
        return Incarnation.current().nanos;
    }

    @Replaces(in = "java.lang.System")
    public static long currentTimeMillis() {
        return wallNanos() / 1_000_000;
    }

    /** Returns the time since that second, or -1 if the two are more than 2^32 seconds apart. */
    @Replaces(in = "jdk.internal.misc.VM")
    public static long getNanoTimeAdjustment(long second) {
        long seconds = wallNanos() / NANOS_PER_SECOND - second;
        boolean isFar = Math.abs(seconds) >= 1L << 32;
        return isFar ? -1 : seconds * NANOS_PER_SECOND + wallNanos() % NANOS_PER_SECOND;
    }

    private static long wallNanos() {
        Incarnation incarnation = Incarnation.current();
        return incarnation.nanos + incarnation.wallOffsetNanos;
    }
}
