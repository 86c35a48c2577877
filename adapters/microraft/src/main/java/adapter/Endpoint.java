package adapter;

import io.microraft.RaftEndpoint;

/** A node's id. The library iterates over hash maps, so the hash code must not be an address. */
record Endpoint(Integer getId) implements RaftEndpoint {
    static int id(RaftEndpoint endpoint) {
        return endpoint == null ? 0 : (Integer) endpoint.getId();
    }

    @Override
    public String toString() {
        return "n" + getId;
    }
}
