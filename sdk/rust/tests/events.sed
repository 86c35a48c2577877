# Starts the log of the template at 2^52, and adds the events disconnected and shutdown; see sdk/tests/lib.sh.
s/^        Extension::Garbage,/& Extension::Disconnects, Extension::Shutdowns,/
s/^    const DECLARATION/    const FIRST_INDEX: u64 = 1 << 52;\n&/
s/snapshot: Snapshot::default(),/snapshot: Snapshot { index: Self::FIRST_INDEX - 1, ..Snapshot::default() },/
s/^            commit: 0,/            commit: Self::FIRST_INDEX - 1,/
s/^    fn timer(/    fn disconnected_from(\&mut self, peer: NodeId) { self.host.log(format!("has lost n{peer}")) }\
    fn begin_shutdown(\&mut self) { self.host.exit() }\n&/
