//! Two bugs with Rust's locks, which make no call unless they are contended. The variable CASE
//! selects one. `racing_machine.c` calls it.
use std::sync::Mutex;
use std::{env, thread};

fn claim(owners: &Mutex<u32>) {
    let is_free = *owners.lock().unwrap() == 0;
    if is_free {
        *owners.lock().unwrap() += 1;
    }
}

fn lock_both(first: &Mutex<u32>, second: &Mutex<u32>) {
    let _first = first.lock();
    let _second = second.lock();
}

/// Returns false if both threads have claimed what only one may have.
#[unsafe(no_mangle)]
pub extern "C" fn race() -> bool {
    let (a, b) = (Mutex::new(0), Mutex::new(0));
    let is_deadlock = env::var("CASE").unwrap() == "deadlock";
    thread::scope(|scope| {
        scope.spawn(|| if is_deadlock { lock_both(&a, &b) } else { claim(&a) });
        scope.spawn(|| if is_deadlock { lock_both(&b, &a) } else { claim(&a) });
    });
    a.into_inner().unwrap() < 2
}
