package raftsim;

/** What a node with sessions does with a committed command (D 6.3). */
public enum Verdict { EXECUTED, DUPLICATE, EXPIRED }
