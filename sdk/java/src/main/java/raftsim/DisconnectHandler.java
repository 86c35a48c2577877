package raftsim;

/** A {@link Node} that declares {@code DISCONNECTS} also implements this interface. */
public interface DisconnectHandler {
    /**
     * The connection to the peer was reset, or a send to it has failed. Packets that the two have
     * sent each other so far may be lost. The next send connects again.
     */
    void disconnectedFrom(int peer) throws Exception;
}
