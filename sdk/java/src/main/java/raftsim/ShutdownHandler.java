package raftsim;

/** A {@link Node} that declares {@code SHUTDOWNS} also implements this interface. */
public interface ShutdownHandler {
    /**
     * The operator stops the node cleanly. It calls {@link Host#exit} in this or a later event, and
     * gets events as usual until then.
     */
    void beginShutdown() throws Exception;
}
