package sample;

import org.junit.jupiter.api.Test;
import raftsim.Simulation;

class RaftTest {
    /** Runs the conformance tests of {@code raftsim check-node}. */
    @Test
    void conformance() throws Exception {
        Simulation.checkNode("./node.sh");
    }

    /** Replays scenarios/, and runs the seeds that RAFTSIM_SEEDS names. */
    @Test
    void simulation() throws Exception {
        Simulation.run("./node.sh", "1..50");
    }
}
