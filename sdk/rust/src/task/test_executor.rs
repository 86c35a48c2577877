//! Drives an executor on a host that records its timer, packets, replies and writes.
use super::*;
use crate::{Config, Host, NodeSet, ffi};
use std::cell::RefCell;
use std::future::{Future, pending};
use std::mem::MaybeUninit;
use std::os::raw::{c_char, c_int};
use std::pin::Pin;
use std::ptr::addr_of_mut;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

#[path = "test_node.rs"]
mod test_node;

thread_local! {
    static NOTES: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
    static PACKETS: RefCell<Vec<Vec<u8>>> = const { RefCell::new(Vec::new()) };
}

fn note(text: impl ToString) {
    NOTES.with(|notes| notes.borrow_mut().push(text.to_string()));
}

/// Returns what has happened since the last call.
fn notes() -> String {
    NOTES.with(RefCell::take).join(", ")
}

fn last_packet() -> Vec<u8> {
    PACKETS.with(|packets| packets.borrow_mut().pop()).expect("a packet")
}

const fn ms(count: u64) -> Duration {
    Duration::from_millis(count)
}

unsafe extern "C" fn send(
    _: *mut ffi::Host,
    to: u32,
    bytes: *const u8,
    size: usize,
    _: *const c_char,
    _: *const ffi::Promise,
) {
    note(format!("send {to}"));
    PACKETS.with(|packets| packets.borrow_mut().push(unsafe { ffi::slice(bytes, size) }.to_vec()));
}

unsafe extern "C" fn set_timer(_: *mut ffi::Host, _: u64, delay_us: u64) {
    note(format!("timer {}", delay_us / 1000));
}

unsafe extern "C" fn cancel_timer(_: *mut ffi::Host, _: u64) {
    note("no timer");
}

unsafe extern "C" fn reply(_: *mut ffi::Host, request: u64, outcome: c_int, value: u64) {
    note(format!("{request} {} {value}", ["ok", "refused", "unknown"][outcome as usize]));
}

/// The calls on files find one empty file, which has room for 20 bytes.
mod file {
    use super::*;

    pub const FAILING_TOKEN: u64 = 99;

    pub unsafe extern "C" fn open(_: *mut ffi::Host, _: *const c_char, _: u32) -> c_int {
        0
    }

    pub unsafe extern "C" fn succeed<T, R: Default>(_: *mut ffi::Host, _: T) -> R {
        R::default()
    }

    pub unsafe extern "C" fn pwrite(
        _: *mut ffi::Host,
        _: c_int,
        _: *const u8,
        size: usize,
        offset: u64,
    ) -> i64 {
        const ENOSPC: i64 = 28;
        note(format!("write at {offset}"));
        if offset as usize + size > 20 {
            return -ENOSPC;
        }
        size as i64
    }

    pub unsafe extern "C" fn sync_async(_: *mut ffi::Host, _: c_int, token: u64) -> c_int {
        const EIO: c_int = 5;
        note(format!("sync {token}"));
        if token == FAILING_TOKEN {
            return -EIO;
        }
        0
    }
}

struct Node {
    tasks: Executor,
    host: Host,
    config: Config,
    _raw: Vec<MaybeUninit<ffi::Host>>, // Only the calls above are set.
}

impl Node {
    fn new(seed: u64) -> Self {
        let config = Config {
            id: 1,
            node_count: 3,
            voters: NodeSet(14),
            seed,
            election_min: ms(0),
            election_max: ms(0),
            heartbeat: ms(0),
            lease: ms(0),
            batch_max: 1,
            window: 1,
            chunk_max: 1,
            compact_after: 1,
            pre_vote: false,
            check_quorum: false,
            is_tracing: false,
            is_probe: false,
            file_corruption: false,
        };
        let mut memory = vec![MaybeUninit::<ffi::Host>::zeroed()];
        let raw = memory.as_mut_ptr().cast::<ffi::Host>();
        let host = unsafe {
            addr_of_mut!((*raw).send).write(send);
            addr_of_mut!((*raw).set_timer).write(set_timer);
            addr_of_mut!((*raw).cancel_timer).write(cancel_timer);
            addr_of_mut!((*raw).reply).write(reply);
            addr_of_mut!((*raw).open).write(file::open);
            addr_of_mut!((*raw).close).write(file::succeed);
            addr_of_mut!((*raw).size).write(file::succeed);
            addr_of_mut!((*raw).sync).write(file::succeed);
            addr_of_mut!((*raw).sync_directory).write(file::succeed);
            addr_of_mut!((*raw).pwrite).write(file::pwrite);
            addr_of_mut!((*raw).sync_async).write(file::sync_async);
            (*raw).all_syncs_succeeded = true;
            Host::attach(raw, &config, Vec::new())
        };
        Self { tasks: Executor::new(&host, &config), host, config, _raw: memory }
    }

    /// Begins an event at this time, with the default schedule.
    fn at(&self, time_ms: u64) -> &Executor {
        unsafe { (*self.host.raw().unwrap()).now_us = time_ms * 1000 };
        self.host.enter(|| ());
        self.with_schedule(0, 0, 0)
    }

    fn with_schedule(&self, seed: u32, stall_point: u32, stall_ms: u64) -> &Executor {
        let schedule = ffi::Schedule { seed, stall_point, stall_us: stall_ms * 1000 };
        unsafe { (*self.host.raw().unwrap()).schedule = schedule };
        &self.tasks
    }
}

/// Calls a function at each poll, and is ready when that returns true.
struct Until<F>(F);

impl<F: FnMut(&Waker) -> bool + Unpin> Future for Until<F> {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, context: &mut Context) -> Poll<()> {
        (self.0)(context.waker()).then_some(()).map_or(Poll::Pending, Poll::Ready)
    }
}

async fn spawn_three() {
    for name in ["a", "b", "c"] {
        spawn(async move { note(name) });
    }
}

#[test]
fn seed_0_is_fifo_and_other_seeds_reproduce_every_order() {
    let order = |seed| {
        Node::new(1).with_schedule(seed, 0, 0).start(spawn_three());
        notes()
    };
    assert_eq!(order(0), "a, b, c");
    let orders: Vec<_> = (1..50).map(order).collect();
    assert_eq!(orders, (1..50).map(order).collect::<Vec<_>>());
    assert_eq!(orders.iter().collect::<std::collections::BTreeSet<_>>().len(), 6);
}

#[test]
fn the_order_of_wake_ups_within_a_poll_does_not_matter() {
    let (node, wakers) = (Node::new(1), Rc::new(RefCell::new(Vec::new())));
    for name in ["a", "b"] {
        let wakers = wakers.clone();
        node.at(0).start(Until(move |waker: &Waker| {
            wakers.borrow_mut().extend([waker.clone(), waker.clone()]);
            note(name);
            false
        }));
    }
    node.at(0).start(async move { wakers.take().into_iter().rev().for_each(Waker::wake) });
    assert_eq!(notes(), "a, b, a, b");
}

#[test]
fn a_stall_holds_back_one_task() {
    let node = Node::new(1);
    node.with_schedule(0, 3, 7).start(spawn_three());
    assert_eq!(notes(), "a, c, timer 7");
    node.at(6).run();
    assert_eq!(notes(), "");
    node.at(7).run();
    assert_eq!(notes(), "b, no timer");
}

#[test]
fn a_stalled_task_ignores_wake_ups() {
    let node = Node::new(1);
    node.at(0).start(async {
        note(format!("{:?}", timeout(ms(5), sync(|_| Ok(()))).await.map(drop)));
    });
    node.with_schedule(0, 1, 9).synced(1);
    node.at(5).run();
    assert_eq!(notes(), "timer 5, timer 4");
    node.at(9).run();
    assert_eq!(notes(), "Ok(()), no timer");
}

#[test]
fn sleeps_share_one_timer() {
    let node = Node::new(1);
    for length in [30, 10, 20] {
        node.at(100).start(async move {
            let start = now();
            sleep(ms(length)).await;
            note(format!("slept {:?}", now() - start));
        });
    }
    assert_eq!(notes(), "timer 30, timer 10");
    node.at(110).run();
    assert_eq!(notes(), "slept 10ms, timer 10");
    node.at(135).run();
    assert_eq!(notes(), "slept 35ms, slept 35ms, no timer");
    assert_eq!(node.tasks.block_on(async { count() }), 0);
}

#[test]
fn the_count_is_that_of_the_other_unfinished_tasks() {
    let node = Node::new(1);
    node.at(0).start(pending());
    node.at(0).start(async {});
    assert_eq!(node.at(0).block_on(async { count() }), 1);
}

#[test]
fn an_instant_may_lie_before_the_start() {
    let start = Instant::default();
    assert!(start - ms(2) < start - ms(1));
    assert_eq!((start - (start - ms(2)), start - (start + ms(2))), (ms(2), ms(0)));
}

fn ask(node: &Node, time_ms: u64) -> Vec<u8> {
    node.at(time_ms).start(async {
        let reply = timeout(ms(5), call(2, b"ping", "", None)).await;
        note(format!("{:?}", reply.map(|bytes| String::from_utf8(bytes).unwrap())));
    });
    assert_eq!(notes(), "send 2, timer 5");
    Node::new(2).at(0).receive(1, &last_packet(), |call| async move {
        let reply = [&call.request[..], b" pong"].concat();
        call.reply(&reply, "", None);
    });
    assert_eq!(notes(), "send 1");
    last_packet()
}

fn deliver(node: &Node, reply: &[u8]) -> String {
    node.tasks.receive(2, reply, |_| async { note("a request") });
    notes()
}

#[test]
fn a_call_takes_only_its_own_first_reply() {
    let node = Node::new(1);
    let late = ask(&node, 0);
    node.at(5).run();
    assert_eq!(notes(), "Err(Elapsed), no timer");
    let reply = ask(&node, 5);
    assert_eq!(deliver(&node, &late), "");
    assert_eq!(deliver(&node, &reply), "Ok(\"ping pong\"), no timer");
    assert_eq!(deliver(&node, &reply), "");
}

#[test]
fn a_reply_to_an_earlier_incarnation_is_ignored() {
    let (old, restarted) = (ask(&Node::new(1), 0), Node::new(3));
    ask(&restarted, 0);
    assert_eq!(deliver(&restarted, &old), "");
}

#[test]
#[should_panic(expected = "neither a call nor a reply")]
fn a_foreign_packet_is_refused() {
    deliver(&Node::new(1), b"short");
}

#[test]
fn a_token_completes_the_syncs_up_to_it() {
    let node = Node::new(1);
    for name in ["a", "b", "c"] {
        node.at(0).start(async move { note(sync(|_| Ok(())).await.map(|()| name).unwrap()) });
    }
    let full = |_| Err(std::io::Error::from_raw_os_error(28));
    assert_eq!(
        node.at(0).block_on(async move { sync(full).await }).unwrap_err().raw_os_error(),
        Some(28)
    );
    node.at(0).synced(2);
    assert_eq!(notes(), "a, b");
    node.at(0).synced(3);
    assert_eq!(notes(), "c");
}

#[test]
fn tasks_share_a_log_and_wait_for_their_own_records() {
    let node = Node::new(1);
    let (log, _) = SharedLog::open(&node.host, "wal").unwrap();
    for name in ["a", "b", "c"] {
        let log = log.clone();
        node.at(0).start(async move {
            let result = log.append(name.as_bytes()).await;
            note(format!("{name} {}", result.is_ok()));
        });
    }
    assert_eq!(notes(), "write at 0, sync 1, write at 9, sync 2, write at 18, c false");
    node.at(0).synced(1);
    assert_eq!(notes(), "a true");
    node.at(0).synced(2);
    assert_eq!(notes(), "b true");
}

#[test]
fn a_log_does_not_retry_a_failed_sync() {
    let node = Node::new(1);
    let (log, _) = crate::RecordLog::open(&node.host, "wal").unwrap();
    assert!(log.sync_async(file::FAILING_TOKEN).is_err());
    assert!(log.sync().is_err() && log.sync_async(1).is_err());
    assert_eq!(notes(), "sync 99");
}

#[test]
fn random_streams_depend_only_on_the_seed_and_the_purpose() {
    let draw = |seed, purposes: &'static [&str]| {
        Node::new(seed)
            .at(0)
            .block_on(async move { purposes.iter().map(|p| random(p)).collect::<Vec<_>>() })
    };
    let (alone, mixed) = (draw(1, &["a", "a"]), draw(1, &["b", "a", "b", "a"]));
    assert_eq!(alone, [mixed[1], mixed[3]]);
    assert!(![alone[1], mixed[0], draw(2, &["a"])[0]].contains(&alone[0]));
}

#[test]
fn block_on_joins_tasks_and_ignores_the_schedule() {
    assert_eq!(Node::new(1).with_schedule(1, 1, 1).block_on(async { spawn(async { 7 }).await }), 7);
}

#[test]
#[should_panic(expected = "waits for a later event")]
fn block_on_cannot_sleep() {
    Node::new(1).at(0).block_on(async { sleep(ms(1)).await });
}

#[test]
#[should_panic(expected = "never wait")]
fn a_busy_loop_panics() {
    Node::new(1).at(0).start(Until(|waker: &Waker| {
        waker.wake_by_ref();
        false
    }));
}

#[test]
#[should_panic(expected = "only within a task")]
fn the_functions_need_a_task() {
    Node::new(1).at(0).run();
    now();
}

#[test]
fn dropping_the_executor_frees_its_tasks() {
    struct Respawn(Rc<()>);
    impl Drop for Respawn {
        fn drop(&mut self) {
            let held = (self.0.clone(), sleep(ms(1)));
            spawn(async move { drop(held) });
        }
    }
    let (node, held) = (Node::new(1), Rc::new(()));
    let respawn = Respawn(held.clone());
    node.at(0).start(async move {
        timeout(ms(1), pending::<()>()).await.ok();
        drop(respawn);
    });
    drop(node);
    assert_eq!(Rc::strong_count(&held), 1);
}
