package raftsim;

/** How a request ends. */
public enum Outcome {
    /** The command was applied; or the read sees all that this node has applied now. */
    OK,
    /** The request has not taken effect, and never will. */
    REFUSED,
    /** The request may still take effect. Never replying means the same. */
    UNKNOWN,
    /** {@link #OK} for a read that relied on the leader's lease (D 6.4.1). */
    BY_LEASE,
    /** The command's session is unknown or has expired. */
    NO_SESSION
}
