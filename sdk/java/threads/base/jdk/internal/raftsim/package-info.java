/**
 * The part of the threaded mode that is compiled into the JDK's module {@code java.base}.
 *
 * <p>A node's thread is an ordinary {@code Thread} object that the JVM never starts. Its body is a
 * continuation, a {@link jdk.internal.raftsim.Task}, which runs on the JVM's main thread with that
 * object as the current thread. Only one task runs at a time, so nothing here needs a lock, and a
 * crash only has to forget the continuations. Code that runs in a task is called <i>inside</i>.
 *
 * <p>The classes named {@code ...Hooks} replace the JDK's lowest methods, most of them native, with
 * {@link jdk.internal.raftsim.Replaces}. Everything above these is the JDK's own code.
 *
 * <p>The JDK calls {@code Scheduler}, {@code Monitors} and the conditions of hooks while it boots,
 * so their classes must not have a static initializer that needs more than {@code Unsafe}.
 */
package jdk.internal.raftsim;
