package raftsim;

import java.time.Duration;

/**
 * For a node that declares {@code TASKS}: how to run its tasks during one event.
 *
 * @param seed selects among the runnable tasks; 0: first in, first out
 * @param stallPoint the nth preemption point of the event, from 1; 0: none
 * @param stall the task that reaches that point first sleeps for this long
 */
public record Schedule(long seed, long stallPoint, Duration stall) {
    /** First in, first out, without a stall. */
    public static final Schedule NONE = new Schedule(0, 0, Duration.ZERO);

    static Schedule of(JsonObject json) {
        return json == null ? NONE : new Schedule(
                json.number("seed"), json.number("stall_point"), json.duration("stall_us"));
    }
}
