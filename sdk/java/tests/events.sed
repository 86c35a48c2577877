# Starts the log of the template at 2^52, and adds the events disconnected and shutdown; see sdk/tests/lib.sh.
s/^public final class Raft implements Node/&, raftsim.DisconnectHandler, raftsim.ShutdownHandler/
s/Declaration\.Capability\.GARBAGE,/& Declaration.Capability.DISCONNECTS, Declaration.Capability.SHUTDOWNS,/
s/Raftsim\.serve(declared/&.firstIndex(1L << 52)/
s/new Wire\.Snapshot(0, 0, /new Wire.Snapshot((1L << 52) - 1, 0, /
s/^    private long commit;/    private long commit = snapshot.index();/
s|^    // ---- events ----|    public void disconnectedFrom(int peer) { host.log("has lost n" + peer); }\
    public void beginShutdown() { host.exit(); }\n&|
