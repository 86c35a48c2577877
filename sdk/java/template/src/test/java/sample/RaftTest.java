package sample;

import org.junit.jupiter.api.Test;
import raftsim.Simulation;

class RaftTest {
    /**
     * Replays scenarios/, and runs the seeds that RAFTSIM_SEEDS names. The conformance tests come
     * last, because a finding of the seeds is shrunk and has a report.
     */
    @Test
    void simulation() throws Exception {
        Simulation.run("./node.sh", "1..50");
        Simulation.checkNode("./node.sh");
    }
}
