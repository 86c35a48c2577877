package jdk.internal.raftsim;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a hook: a public static method that the patched JDK calls instead of its own members.
 *
 * <p>A hook takes the receiver, if there is one, and then the arguments. It may omit the last ones,
 * and declare any reference as {@code Object}. It replaces all overloads that fit, unless a later
 * hook of its class fits too. If it returns nothing, the result is 0, false or null. For a field,
 * it replaces the reads. For a constructor, it gets no receiver, and always {@link #precedes}.
 */
@Target(ElementType.METHOD)
public @interface Replaces {
    /** As {@link #when}: the hook becomes the method's body, also of a native or inherited one. */
    String ALWAYS = "always";

    /** The classes of the members. */
    String[] in();

    /** Their names; by default, that of the hook. */
    String[] names() default {};

    /**
     * A public static method of the hook's class, which gets the same arguments and says whether
     * the hook applies. By default, it applies inside a node.
     */
    String when() default "";

    /** Whether the original runs too, after the hook. */
    boolean precedes() default false;
}
