//! Uses the threads of Rust's standard library, and requires what its documentation promises.
use std::cell::Cell;
use std::collections::HashSet;
use std::os::raw::c_char;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{mpsc, Barrier, Condvar, Mutex, RwLock};
use std::thread;
use std::time::{Duration, Instant};

const WORKERS: usize = 3;
const MILLISECOND: Duration = Duration::from_millis(1);
static DROPPED: AtomicUsize = AtomicUsize::new(0);

struct Own(Cell<usize>);

impl Drop for Own {
    fn drop(&mut self) {
        DROPPED.fetch_add(1, Ordering::SeqCst);
    }
}

thread_local!(static OWN: Own = Own(Cell::new(WORKERS)));

fn check_locks() {
    let (turn, changed, sum) = (Mutex::new(WORKERS - 1), Condvar::new(), RwLock::new(0));
    let barrier = Barrier::new(WORKERS);
    let work = |id| {
        assert_eq!(OWN.with(|own| own.0.replace(id)), WORKERS);
        let mut guard = changed.wait_while(turn.lock().unwrap(), |turn| *turn != id).unwrap();
        *guard = id.wrapping_sub(1);
        changed.notify_all();
        thread::sleep(MILLISECOND);
        drop(guard);
        *sum.write().unwrap() += 1;
        barrier.wait();
        assert_eq!((*sum.read().unwrap(), OWN.with(|own| own.0.get())), (WORKERS, id));
    };
    DROPPED.store(0, Ordering::SeqCst);
    thread::scope(|scope| {
        let workers: Vec<_> = (0..WORKERS).map(|id| scope.spawn(move || work(id))).collect();
        workers.into_iter().for_each(|worker| worker.join().unwrap());
    });
    assert_eq!(DROPPED.load(Ordering::SeqCst), WORKERS);
}

fn check_channels() {
    let (sender, receiver) = mpsc::sync_channel(0);
    let before = Instant::now();
    assert!(receiver.recv_timeout(MILLISECOND).is_err());
    assert!(before.elapsed() >= MILLISECOND);
    let producer = thread::spawn(move || {
        (1..=3).for_each(|number| sender.send(number).unwrap());
        std::panic::resume_unwind(Box::new("the producer fails"))
    });
    assert_eq!(receiver.iter().sum::<i32>(), 6);
    assert!(producer.join().is_err());
}

/// The order of the set depends on random keys, and enters the digest through the sleep.
#[unsafe(no_mangle)]
pub extern "C" fn exercise(_name: *const c_char) {
    check_locks();
    check_channels();
    let set: HashSet<u64> = (1000..2000).step_by(10).collect();
    thread::sleep(Duration::from_micros(*set.iter().next().unwrap()));
}
