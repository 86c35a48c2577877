package jdk.internal.raftsim;

/**
 * What has ended a node: an exception, or else a finding of the runtime.
 *
 * @param error the exception, or null
 * @param kind the finding's part of the signature
 * @param text its description
 */
public record Failure(Throwable error, String kind, String text) {
    Failure(Throwable error) {
        this(error, error.getClass().getName(), null);
    }

    Failure(String kind, String text) {
        this(null, kind, text);
    }
}
