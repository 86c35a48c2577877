package raftsim;

/** Level 3: what the receiver of a packet will rely on. */
public final class Promise {
    final JsonWriter json;

    private Promise(String type, long term) {
        json = new JsonWriter().put("type", type).put("term", term);
    }

    /** A vote. A vote request promises a vote for its sender. */
    public static Promise vote(long term, int candidate) {
        return new Promise("vote", term).put("candidate", candidate);
    }

    /** The acknowledgement of an entry. */
    public static Promise append(long term, long index, long indexTerm) {
        return new Promise("append", term).put("index", index).put("index_term", indexTerm);
    }

    /** A pre-vote, with the term of its candidate and not the next one. */
    public static Promise preVote(long term, int candidate) {
        return new Promise("pre_vote", term).put("candidate", candidate);
    }

    private Promise put(String name, long value) {
        json.put(name, value);
        return this;
    }
}
