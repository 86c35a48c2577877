package raftsim;

/** What becomes of a committed command. All nodes must execute the same entries. */
public enum Verdict {
    /** The state machine executes it. */
    EXECUTED,
    /** An earlier entry has executed it (D 6.3). */
    DUPLICATE,
    /** The entry is void: its session has expired, or the node discards it for another reason. */
    EXPIRED
}
