package raftsim;

/** The role of a node. */
public enum Role { FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER }
