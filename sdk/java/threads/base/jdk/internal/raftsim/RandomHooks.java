package jdk.internal.raftsim;

import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Makes random numbers follow from the node's seed, and hash codes equal in all processes. */
public final class RandomHooks {
    private static final String LOCAL_RANDOM = "java.util.concurrent.ThreadLocalRandom";
    private static final String GENERATORS = "jdk.internal.random.";
    private static final int HASHED_CHARACTERS = 12;

    private RandomHooks() {}

    /**
     * An initializer of the JDK runs only in the first node that needs it, and so must not draw
     * from that node's source. Those of a node's own classes have their own source.
     */
    private static SplittableRandom source() {
        return ProcessHooks.isInJdkInitializer() ? new SplittableRandom(0)
                : Scheduler.running.random;
    }

    @Replaces(in = "java.util.Random")
    public static long seedUniquifier() {
        return source().nextLong();
    }

    @Replaces(in = {"java.util.SplittableRandom", GENERATORS + "L32X64MixRandom",
        GENERATORS + "L64X128MixRandom", GENERATORS + "L64X128StarStarRandom",
        GENERATORS + "L64X256MixRandom", GENERATORS + "L64X1024MixRandom",
        GENERATORS + "L128X128MixRandom", GENERATORS + "L128X256MixRandom",
        GENERATORS + "L128X1024MixRandom", GENERATORS + "Xoroshiro128PlusPlus",
        GENERATORS + "Xoshiro256PlusPlus"}, names = {"defaultGen", "DEFAULT_GEN"})
    public static AtomicLong defaultGen() {
        return new AtomicLong(source().nextLong());
    }

    @Replaces(in = {"java.lang.Math", "java.lang.StrictMath"})
    public static double random() {
        return Scheduler.running.random.nextDouble();
    }

    @Replaces(in = "java.util.Collections", names = "r")
    public static Random shuffleSource() {
        return new Random(Scheduler.running.random.nextLong());
    }

    @Replaces(in = "java.security.SecureRandom")
    public static void nextBytes(Object random, byte[] bytes) {
        source().nextBytes(bytes);
    }

    @Replaces(in = "java.security.SecureRandom")
    public static byte[] generateSeed(Object random, int size) {
        byte[] bytes = new byte[size];
        nextBytes(random, bytes);
        return bytes;
    }

    /** A thread has had its seed since its start. */
    @Replaces(in = LOCAL_RANDOM)
    public static void localInit() {}

    /** The JDK keeps this number in the real thread, which all nodes share. */
    @Replaces(in = LOCAL_RANDOM)
    public static int getProbe() {
        return ThreadAccess.probe(Thread.currentThread());
    }

    @Replaces(in = LOCAL_RANDOM)
    public static int advanceProbe(int probe) {
        int next = new SplittableRandom(probe).nextInt() | 1;
        ThreadAccess.setProbe(Thread.currentThread(), next);
        return next;
    }

    /** It decides the order of Set.of and Map.of, which is otherwise random in each process. */
    @Replaces(in = "jdk.internal.misc.CDS", when = Replaces.ALWAYS)
    public static long getRandomSeedForDumping() {
        return 1;
    }

    /** All identity hash codes are 1, which would make a map with such keys a list. */
    @Replaces(in = "java.lang.Enum", names = "hashCode", when = Replaces.ALWAYS)
    public static int enumHashCode(Enum<?> constant) {
        return constant.name().hashCode();
    }

    /**
     * The same holds for classes. The name of a hidden one contains an address. The JDK hashes
     * classes while it boots, before String.hashCode may be used.
     */
    @Replaces(in = "java.lang.Class", names = "hashCode", when = Replaces.ALWAYS)
    public static int classHashCode(Class<?> type) {
        String name = type.isHidden() ? "" : type.getName();
        int hash = name.length();
        for (int i = Math.max(name.length() - HASHED_CHARACTERS, 0); i < name.length(); i++) {
            hash = 31 * hash + name.charAt(i);
        }
        return hash;
    }
}
