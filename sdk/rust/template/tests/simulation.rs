/// Rebuilds the node, replays `scenarios/`, and runs the seeds that `RAFTSIM_SEEDS` names.
#[test]
fn simulation() {
    raftsim::Test { seeds: "1..200", ..Default::default() }.run();
}
