package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;

/** Finds threads that wait for each other's locks in a cycle. */
final class Deadlocks {
    private static final long OWNER =
            Fields.offset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

    private Deadlocks() {}

    /** Returns the thread that holds the lock for which this one waits without a deadline. */
    static Task holder(Task task) {
        if (task.isReady || task.deadline != Scheduler.NEVER) {
            return null;
        }
        if (task.wanted != null) {
            return task.wanted.owner;
        }
        if (LockSupport.getBlocker(task.thread) instanceof AbstractOwnableSynchronizer lock
                && Fields.UNSAFE.getReference(lock, OWNER) instanceof Thread owner) {
            return Task.of(owner);
        }
        return null;
    }

    /** Returns null if there is no deadlock. */
    static Failure find(Collection<Task> tasks) {
        for (Task first : tasks) {
            Task next = holder(first);
            if (next == null) {
                continue;
            }
            List<Task> chain = new ArrayList<>(List.of(first));
            while (next != null && !chain.contains(next)) {
                chain.add(next);
                next = holder(next);
            }
            if (next == first && chain.stream().noneMatch(Deadlocks::endsOnInterrupt)) {
                return describe(chain);
            }
        }
        return null;
    }

    private static boolean endsOnInterrupt(Task task) {
        return List.of(Stacks.of(task)).stream()
                .anyMatch(frame -> frame.getMethodName().equals("lockInterruptibly"));
    }

    private static Failure describe(List<Task> cycle) {
        TreeSet<String> methods = new TreeSet<>();
        List<String> waits = new ArrayList<>();
        for (Task task : cycle) {
            StackTraceElement[] stack = Stacks.of(task);
            methods.add(Stacks.method(stack));
            waits.add("\"" + task.thread.getName() + "\" waits in " + Stacks.place(stack)
                    + " for a lock of \"" + holder(task).thread.getName() + "\"");
        }
        return new Failure("deadlock: " + String.join(", ", methods), String.join("; ", waits));
    }
}
