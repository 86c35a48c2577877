//! Calls with replies, each as one packet.
//!
//! A packet is one byte for its kind, the caller's incarnation and the number of its call as 64
//! little-endian bits each, and the payload. An incarnation is identified by its `Config::seed`.
use super::{host, without_preemption};
use crate::{NodeId, Promise};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::future::Future;
use std::io::{self, ErrorKind};
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Wake, Waker};
use std::thread::{self, Thread};
use std::time::{Duration, Instant};

const REQUEST: u8 = 0;
const REPLY: u8 = 1;
const HEADER_SIZE: usize = 17;

/// One timer of the host serves all calls, so their timeouts need neither a thread nor a runtime.
const TIMER: u64 = u64::MAX - 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct CallId {
    incarnation: u64,
    number: u64,
}

struct Pending {
    to: NodeId,
    deadline: Option<Instant>,
    waker: Option<Waker>,
}

#[derive(Default)]
struct Table {
    incarnation: u64,
    issued: u64,
    pending: BTreeMap<u64, Pending>,
    results: BTreeMap<u64, io::Result<Vec<u8>>>, // Of the calls that have ended, until their poll.
    served: BTreeSet<(NodeId, CallId)>,
    alarm: Option<Instant>, // The deadline for which the timer is set.
}

static TABLE: Mutex<Option<Table>> = Mutex::new(None);

/// A thread that was delayed here would hold up all calls, so it is not preempted.
/// No waker is called or dropped under this lock, because it may drop a `Reply`.
fn with_table<T>(change: impl FnOnce(&mut Table) -> T) -> T {
    without_preemption(|| {
        let mut table = TABLE.lock().expect("no thread panics with this lock");
        change(table.get_or_insert_with(Table::default))
    })
}

impl Table {
    fn set_alarm(&mut self) {
        let earliest = self.pending.values().filter_map(|call| call.deadline).min();
        if earliest == std::mem::replace(&mut self.alarm, earliest) {
            return;
        }
        match earliest {
            Some(at) => host().set_timer(TIMER, at.saturating_duration_since(Instant::now())),
            None => host().cancel_timer(TIMER),
        }
    }
}

fn packet(kind: u8, id: CallId, payload: &[u8]) -> Vec<u8> {
    [&[kind], &id.incarnation.to_le_bytes()[..], &id.number.to_le_bytes(), payload].concat()
}

/// Sends a request to [`Node::serve_call`](super::Node::serve_call) of another node, at once. The
/// label and the promise are those of [`Host::send_with_promise`](crate::Host::send_with_promise).
/// The timeout starts now, and `Duration::MAX` is none.
///
/// A node that makes calls must not use the timer `u64::MAX - 1`.
pub fn call(
    to: NodeId,
    request: &[u8],
    label: impl Display,
    promise: Option<Promise>,
    timeout: Duration,
) -> Reply {
    let deadline = Instant::now().checked_add(timeout);
    let id = with_table(|table| {
        table.issued += 1;
        table.pending.insert(table.issued, Pending { to, deadline, waker: None });
        table.set_alarm();
        CallId { incarnation: table.incarnation, number: table.issued }
    });
    host().send_with_promise(to, &packet(REQUEST, id, request), label, promise);
    Reply { number: id.number }
}

/// The result of a [`call`]. Block with [`wait`](Self::wait), or await it on any executor. If it is
/// dropped, the reply is ignored.
///
/// The error is [`TimedOut`](ErrorKind::TimedOut), or [`ConnectionReset`](ErrorKind::ConnectionReset)
/// with [`Extension::Disconnects`](crate::Extension::Disconnects). The peer may still serve the
/// request.
#[derive(Debug)]
pub struct Reply {
    number: u64,
}

impl Reply {
    /// Blocks the calling thread until the call ends.
    pub fn wait(mut self) -> io::Result<Vec<u8>> {
        struct Unparker(Thread);
        impl Wake for Unparker {
            fn wake(self: Arc<Self>) {
                self.0.unpark();
            }
        }
        let waker = Arc::new(Unparker(thread::current())).into();
        loop {
            match Pin::new(&mut self).poll(&mut Context::from_waker(&waker)) {
                Poll::Ready(result) => return result,
                Poll::Pending => thread::park(),
            }
        }
    }
}

impl Future for Reply {
    type Output = io::Result<Vec<u8>>;

    fn poll(self: Pin<&mut Self>, context: &mut Context) -> Poll<Self::Output> {
        let mut waker = Some(context.waker().clone());
        with_table(|table| {
            if let Some(call) = table.pending.get_mut(&self.number) {
                std::mem::swap(&mut call.waker, &mut waker);
            }
            table.results.remove(&self.number).map_or(Poll::Pending, Poll::Ready)
        })
    }
}

impl Drop for Reply {
    fn drop(&mut self) {
        let _call = with_table(|table| {
            table.results.remove(&self.number);
            let call = table.pending.remove(&self.number)?;
            table.set_alarm();
            Some(call)
        });
    }
}

/// A request that another node has sent with [`call`]. Any thread may answer it, at any time. If it
/// is dropped instead, the call times out.
#[derive(Debug)]
pub struct Call {
    /// The caller.
    pub from: NodeId,
    /// The payload.
    pub request: Vec<u8>,
    id: CallId,
}

impl Call {
    /// Sends the reply.
    pub fn reply(self, reply: &[u8], label: impl Display, promise: Option<Promise>) {
        host().send_with_promise(self.from, &packet(REPLY, self.id, reply), label, promise);
    }
}

// ---- events ----

pub(super) fn start(incarnation: u64) {
    with_table(|table| table.incarnation = incarnation);
}

/// Passes a reply to its call. Returns a request, unless this incarnation has seen it before.
pub(super) fn receive(from: NodeId, packet: &[u8]) -> Option<Call> {
    let is_valid = packet.len() >= HEADER_SIZE && packet[0] <= REPLY;
    assert!(is_valid, "a packet that is neither a call nor a reply needs Node::receive");
    let word = |at: usize| u64::from_le_bytes(packet[at..at + 8].try_into().expect("eight bytes"));
    let (id, payload) = (CallId { incarnation: word(1), number: word(9) }, &packet[HEADER_SIZE..]);
    if packet[0] == REQUEST {
        let is_first = with_table(|table| table.served.insert((from, id)));
        return is_first.then(|| Call { from, request: payload.to_vec(), id });
    }
    if id.incarnation == with_table(|table| table.incarnation) {
        end_calls(|number, _| (number == id.number).then(|| Ok(payload.to_vec())));
    }
    None
}

/// Returns false if the timer is the node's own.
pub(super) fn timer(timer: u64) -> bool {
    let is_alarm = timer == TIMER
        && with_table(|table| {
            table.alarm = None;
            table.issued > 0
        });
    if is_alarm {
        let now = Instant::now();
        end_calls(|_, call| (call.deadline? <= now).then(|| Err(ErrorKind::TimedOut.into())));
    }
    is_alarm
}

pub(super) fn disconnected(peer: NodeId) {
    end_calls(|_, call| (call.to == peer).then(|| Err(ErrorKind::ConnectionReset.into())));
}

/// Ends each pending call for which the function has a result.
fn end_calls(result_of: impl Fn(u64, &Pending) -> Option<io::Result<Vec<u8>>>) {
    let mut wakers = Vec::new();
    with_table(|table| {
        table.pending.retain(|&number, call| match result_of(number, call) {
            Some(result) => {
                table.results.insert(number, result);
                wakers.extend(call.waker.take());
                false
            }
            None => true,
        });
        table.set_alarm();
    });
    wakers.into_iter().for_each(Waker::wake);
}
