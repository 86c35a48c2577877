//! Panics in the method of a trait, within the standard library.
trait Machine {
    fn apply(&self, index: usize) -> u64;
}

struct Raft<T>(Vec<T>);

impl Machine for Raft<u64> {
    fn apply(&self, index: usize) -> u64 {
        self.0[index]
    }
}

fn main() {
    std::thread::sleep(std::time::Duration::from_secs(2));
    Raft(Vec::new()).apply(1);
}
