import java.util.ArrayList;

/** Throws an exception that has a cause, or deadlocks. */
public final class Failing {
    private Failing() {
    }

    private static void apply() {
        new ArrayList<String>().get(1);
    }

    private static synchronized void vote() {
        System.out.println("it votes");
    }

    private static synchronized void deadlock() throws InterruptedException {
        Thread voter = new Thread(Failing::vote);
        voter.start();
        voter.join();
    }

    /** The argument is "apply" or "deadlock". */
    public static void main(String[] arguments) throws InterruptedException {
        Thread.sleep(2000);
        if (arguments[0].equals("deadlock")) {
            deadlock();
        }
        try {
            apply();
        } catch (IndexOutOfBoundsException error) {
            throw new IllegalStateException("it cannot continue", error);
        }
    }
}
