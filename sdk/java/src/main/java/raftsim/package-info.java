/**
 * Connects a Raft implementation to raftsim, a deterministic simulator.
 *
 * <p>Implement {@link raftsim.Node}, and call {@link raftsim.Raftsim#serve} from {@code main}.
 * raftsim calls the node with one event at a time, and the node calls its {@link raftsim.Host} for
 * all I/O. The package mirrors {@code raftsim/host.h}; its unsigned 64-bit numbers are {@code long}
 * values. Node ids start at 1, and 0 means none. "D 6.3" is a section of Ongaro's dissertation.
 *
 * <p>One process runs many nodes, and a seed must reproduce its run. A node therefore uses no
 * threads, sockets, real files, real clocks or static state, and takes its random numbers from the
 * host.
 */
package raftsim;
