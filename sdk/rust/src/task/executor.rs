//! Tasks, and the order in which they are polled.
//!
//! The tasks that one poll wakes join the run queue in the order of their creation, not in that of
//! the wake-ups. A library's channels may therefore wake their waiters in any order, as Tokio's
//! `watch` does at random, and the run still reproduces.
use super::io::Waiters;
use super::time::{Instant, Timers};
use crate::host::split_mix;
use crate::{Config, Host, ffi};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::future::Future;
use std::pin::Pin;
use std::rc::Rc;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Wake, Waker};
use std::time::Duration;

/// Virtual time stands still during an event, so tasks that keep each other runnable never end it.
const POLLS_MAX: u32 = 100_000;

/// The tasks of one node. Dropping it drops them.
pub struct Executor(pub(super) Rc<Shared>);

/// No borrow of a field lasts while a task is polled or dropped.
pub(super) struct Shared {
    pub host: Host,
    pub timers: Timers,
    pub waiters: Waiters,
    seed: u64,
    streams: RefCell<BTreeMap<&'static str, Cell<u64>>>,
    tasks: RefCell<BTreeMap<u64, Task>>,
    next_task: Cell<u64>,
    woken: Arc<Mutex<Vec<u64>>>, // A waker must be `Send`, although only one thread uses it.
    /// The tasks that the schedule holds back, whatever wakes them, and until when.
    stalled: RefCell<Vec<(u64, Instant)>>,
}

struct Task {
    future: Pin<Box<dyn Future<Output = ()>>>,
    waker: Waker,
}

struct TaskWaker {
    task: u64,
    woken: Arc<Mutex<Vec<u64>>>,
}

impl Wake for TaskWaker {
    fn wake(self: Arc<Self>) {
        self.woken.lock().unwrap().push(self.task);
    }
}

thread_local! {
    static CURRENT: RefCell<Option<Rc<Shared>>> = const { RefCell::new(None) };
}

#[track_caller]
pub(super) fn current() -> Rc<Shared> {
    let current = CURRENT.with(|current| current.borrow().clone());
    current.expect("the functions of raftsim::task work only within a task")
}

/// Restores the current executor when it is dropped, also by a panic.
struct Entered(Option<Rc<Shared>>);

impl Drop for Entered {
    fn drop(&mut self) {
        CURRENT.with(|current| current.replace(self.0.take()));
    }
}

impl Executor {
    /// The id of the only timer of the host that an executor uses.
    pub const TIMER: u64 = u64::MAX;

    /// Creates an executor without tasks.
    pub fn new(host: &Host, config: &Config) -> Self {
        Self(Rc::new(Shared {
            host: host.clone(),
            timers: Timers::default(),
            waiters: Waiters::new(split_mix(&stream(config.seed, "raftsim calls"))),
            seed: config.seed,
            streams: RefCell::default(),
            tasks: RefCell::default(),
            next_task: Cell::new(0),
            woken: Arc::default(),
            stalled: RefCell::default(),
        }))
    }

    /// For [`Node::start`](crate::Node::start): runs a future and the tasks that it spawns, first
    /// in, first out, and returns its result.
    ///
    /// # Panics
    /// If the future waits for a timer, a reply or [`sync`](super::sync), which need another event.
    pub fn block_on<T: 'static>(&self, future: impl Future<Output = T> + 'static) -> T {
        let result = self.0.spawn(future).0;
        self.run_by(ffi::Schedule::default());
        result.value.take().expect("the future of block_on waits for a later event")
    }

    /// For a request: spawns a task, and then acts like [`run`](Self::run).
    pub fn start(&self, future: impl Future<Output = ()> + 'static) {
        self.0.spawn(future);
        self.run();
    }

    /// For [`Node::timer`](crate::Node::timer): polls tasks until all of them wait, in the order
    /// that the host has chosen for this event.
    ///
    /// # Panics
    /// If a task panics, or after 100,000 polls.
    pub fn run(&self) {
        // SAFETY: the pointer is valid until `detach`.
        self.run_by(self.0.host.raw().map(|raw| unsafe { (*raw).schedule }).unwrap_or_default());
    }

    fn run_by(&self, schedule: ffi::Schedule) {
        let (shared, _entered) = (&self.0, self.enter());
        let now = shared.timers.advance(shared.host.now());
        shared.resume_stalled(now);
        let (random, mut queue) = (Cell::new(schedule.seed.into()), VecDeque::new());
        for point in 1.. {
            shared.enqueue_woken(&mut queue);
            let nth = if schedule.seed == 0 { 0 } else { split_mix(&random) };
            let task = match queue.remove((nth % queue.len().max(1) as u64) as usize) {
                Some(task) => task,
                None => break,
            };
            assert!(point <= POLLS_MAX, "the tasks of the node never wait");
            if point == schedule.stall_point {
                let until = now + Duration::from_micros(schedule.stall_us);
                shared.stalled.borrow_mut().push((task, until));
            } else {
                shared.poll(task);
            }
        }
        let resumption = shared.stalled.borrow().iter().map(|&(_, until)| until).min();
        shared.timers.arm(&shared.host, resumption);
    }

    fn enter(&self) -> Entered {
        Entered(CURRENT.with(|current| current.replace(Some(self.0.clone()))))
    }
}

/// Tasks may refer to the executor, and their destructors may spawn more tasks.
impl Drop for Executor {
    fn drop(&mut self) {
        let _entered = self.enter();
        while !self.0.tasks.borrow().is_empty() {
            drop(self.0.tasks.take());
        }
    }
}

impl Shared {
    fn spawn<T: 'static>(&self, future: impl Future<Output = T> + 'static) -> JoinHandle<T> {
        let slot = Rc::new(Slot::default());
        let handle = JoinHandle(slot.clone());
        let future = Box::pin(async move { slot.fill(future.await) });
        let task = self.next_task.replace(self.next_task.get() + 1);
        let waker = Waker::from(Arc::new(TaskWaker { task, woken: self.woken.clone() }));
        waker.wake_by_ref();
        self.tasks.borrow_mut().insert(task, Task { future, waker });
        handle
    }

    fn resume_stalled(&self, now: Instant) {
        let (mut stalled, mut woken) = (self.stalled.borrow_mut(), self.woken.lock().unwrap());
        woken.extend(stalled.iter().filter(|&&(_, until)| until <= now).map(|&(task, _)| task));
        stalled.retain(|&(_, until)| until > now);
    }

    fn enqueue_woken(&self, queue: &mut VecDeque<u64>) {
        let mut woken = self.woken.lock().unwrap();
        woken.sort_unstable();
        for task in woken.drain(..) {
            let is_stalled = self.stalled.borrow().iter().any(|&(other, _)| other == task);
            if !is_stalled && !queue.contains(&task) && self.tasks.borrow().contains_key(&task) {
                queue.push_back(task);
            }
        }
    }

    fn poll(&self, id: u64) {
        let mut task = self.tasks.borrow_mut().remove(&id).expect("a queued task exists");
        if task.future.as_mut().poll(&mut Context::from_waker(&task.waker)).is_pending() {
            self.tasks.borrow_mut().insert(id, task);
        }
    }
}

/// Starts a task. A panic in it is a finding.
pub fn spawn<T: 'static>(future: impl Future<Output = T> + 'static) -> JoinHandle<T> {
    current().spawn(future)
}

/// Returns the number of the node's other unfinished tasks, by which a server may limit its load.
pub fn count() -> usize {
    current().tasks.borrow().len()
}

/// The result of a task or of a [`sync`](super::sync), which continues if this is dropped.
pub struct JoinHandle<T>(pub(super) Rc<Slot<T>>);

impl<T> Future for JoinHandle<T> {
    type Output = T;

    fn poll(self: Pin<&mut Self>, context: &mut Context) -> Poll<T> {
        self.0.poll(context)
    }
}

/// A value that one task waits for.
pub(super) struct Slot<T> {
    value: Cell<Option<T>>,
    waker: Cell<Option<Waker>>,
}

impl<T> Default for Slot<T> {
    fn default() -> Self {
        Self { value: Cell::new(None), waker: Cell::new(None) }
    }
}

impl<T> Slot<T> {
    pub fn fill(&self, value: T) {
        self.value.set(Some(value));
        if let Some(waker) = self.waker.take() {
            waker.wake();
        }
    }

    pub fn poll(&self, context: &Context) -> Poll<T> {
        let value = self.value.take();
        self.waker.set(value.is_none().then(|| context.waker().clone()));
        value.map_or(Poll::Pending, Poll::Ready)
    }
}

/// Returns the next number of the node's random stream for this purpose. Streams are independent,
/// so that a step which the shrinker removes does not change the numbers of other purposes.
pub fn random(purpose: &'static str) -> u64 {
    let shared = current();
    let mut streams = shared.streams.borrow_mut();
    split_mix(streams.entry(purpose).or_insert_with(|| stream(shared.seed, purpose)))
}

fn stream(seed: u64, purpose: &str) -> Cell<u64> {
    let mix = |state, byte| split_mix(&Cell::new(state ^ u64::from(byte)));
    Cell::new(purpose.bytes().chain([0]).fold(seed, mix))
}
