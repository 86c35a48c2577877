/// Rebuilds the node, replays `scenarios/`, and runs the seeds that `RAFTSIM_SEEDS` names. The
/// conformance tests come last, because a finding of the seeds is shrunk and has a report.
#[test]
fn simulation() {
    let test = raftsim::Test { seeds: "1..200", ..Default::default() };
    test.run();
    test.check_node();
}
