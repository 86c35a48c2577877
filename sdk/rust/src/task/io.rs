//! Remote procedure calls and syncs as futures.
//!
//! A packet is one byte for its kind, the number of its call as 64 little-endian bits, and the
//! payload. The numbers start at random, so a reply to an earlier incarnation matches no call.
use super::executor::{Executor, JoinHandle, Shared, Slot, current};
use crate::{Host, NodeId, Promise, RecordLog};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::fmt::Display;
use std::future::Future;
use std::io;
use std::path::Path;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll};

const REQUEST: u8 = 0;
const REPLY: u8 = 1;
const HEADER_SIZE: usize = 9;

type ReplySlot = Rc<Slot<Option<Vec<u8>>>>; // `None`: the connection is reset.
type SyncSlot = Rc<Slot<io::Result<()>>>;

#[derive(Default)]
pub(super) struct Waiters {
    last_call: Cell<u64>,
    calls: RefCell<BTreeMap<u64, (NodeId, ReplySlot)>>,
    last_token: Cell<u64>,
    syncs: RefCell<VecDeque<(u64, SyncSlot)>>,
}

impl Waiters {
    pub fn new(last_call: u64) -> Self {
        Self { last_call: Cell::new(last_call), ..Self::default() }
    }
}

fn packet(kind: u8, number: u64, payload: &[u8]) -> Vec<u8> {
    [&[kind], &number.to_le_bytes()[..], payload].concat()
}

/// Sends a request at once, and waits for the first reply. The network may lose or duplicate either,
/// so a call needs a [`timeout`](super::timeout), and its handler may run twice. The label and the
/// promise are those of [`Host::send_with_promise`].
pub fn call(to: NodeId, request: &[u8], label: impl Display, promise: Option<Promise>) -> Reply {
    Reply(try_call(to, request, label, promise))
}

/// Is like [`call`], but fails with `None` if the connection is reset before the reply. The peer may
/// still handle the request. That needs [`Extension::Disconnects`](crate::Extension::Disconnects).
pub fn try_call(
    to: NodeId,
    request: &[u8],
    label: impl Display,
    promise: Option<Promise>,
) -> TryReply {
    let (shared, slot) = (current(), Rc::<Slot<_>>::default());
    let number = shared.waiters.last_call.get().wrapping_add(1);
    shared.waiters.last_call.set(number);
    shared.waiters.calls.borrow_mut().insert(number, (to, slot.clone()));
    shared.host.send_with_promise(to, &packet(REQUEST, number, request), label, promise);
    TryReply { shared, number, slot }
}

/// The future of [`call`]. If it is dropped, the reply is ignored.
pub struct Reply(TryReply);

impl Future for Reply {
    type Output = Vec<u8>;

    fn poll(self: Pin<&mut Self>, context: &mut Context) -> Poll<Vec<u8>> {
        match self.0.slot.poll(context) {
            Poll::Ready(Some(reply)) => Poll::Ready(reply),
            _ => Poll::Pending, // After a reset, the reply counts as lost.
        }
    }
}

/// The future of [`try_call`].
pub struct TryReply {
    shared: Rc<Shared>,
    number: u64,
    slot: ReplySlot,
}

impl Future for TryReply {
    type Output = Option<Vec<u8>>;

    fn poll(self: Pin<&mut Self>, context: &mut Context) -> Poll<Self::Output> {
        self.slot.poll(context)
    }
}

impl Drop for TryReply {
    fn drop(&mut self) {
        self.shared.waiters.calls.borrow_mut().remove(&self.number);
    }
}

/// A request that another node has sent with [`call`].
#[derive(Debug)]
pub struct Call {
    /// The caller.
    pub from: NodeId,
    /// The payload.
    pub request: Vec<u8>,
    host: Host,
    number: u64,
}

impl Call {
    /// Sends the reply.
    pub fn reply(self, reply: &[u8], label: impl Display, promise: Option<Promise>) {
        self.host.send_with_promise(self.from, &packet(REPLY, self.number, reply), label, promise);
    }
}

/// Starts a sync at once, and waits until it is complete, while other tasks run. `start` passes its
/// token to a `sync_async`, as in `sync(|token| file.sync_async(token)).await`. The executor chooses
/// all tokens of its node.
pub fn sync(start: impl FnOnce(u64) -> io::Result<()>) -> JoinHandle<io::Result<()>> {
    let (shared, slot) = (current(), Rc::<Slot<_>>::default());
    let token = shared.waiters.last_token.get() + 1;
    shared.waiters.last_token.set(token);
    match start(token) {
        Ok(()) => shared.waiters.syncs.borrow_mut().push_back((token, Rc::clone(&slot))),
        Err(error) => slot.fill(Err(error)),
    }
    JoinHandle(slot)
}

/// A [`RecordLog`] for tasks. Clones share it, and its records become durable in the order in which
/// they were appended.
#[derive(Clone, Debug)]
pub struct SharedLog(Rc<RefCell<RecordLog>>);

impl SharedLog {
    /// See [`RecordLog::open`].
    pub fn open(host: &Host, path: impl AsRef<Path>) -> io::Result<(Self, Vec<Vec<u8>>)> {
        let (log, records) = RecordLog::open(host, path)?;
        Ok((Self(Rc::new(log.into())), records))
    }

    /// Writes a record at once, and starts its [`sync`].
    pub fn append(&self, record: &[u8]) -> JoinHandle<io::Result<()>> {
        let mut log = self.0.borrow_mut();
        sync(|token| log.append(record).and_then(|()| log.sync_async(token)))
    }
}

impl Executor {
    /// For [`Node::receive`](crate::Node::receive): starts `handler` as a task for a request, or
    /// passes a reply to its call. Then it acts like [`run`](Self::run).
    ///
    /// # Panics
    /// If neither [`call`] nor [`Call::reply`] has sent the packet.
    pub fn receive<F: Future<Output = ()> + 'static>(
        &self,
        from: NodeId,
        packet: &[u8],
        handler: impl FnOnce(Call) -> F,
    ) {
        let is_valid = packet.len() >= HEADER_SIZE && packet[0] <= REPLY;
        assert!(is_valid, "the packet is neither a call nor a reply");
        let number = u64::from_le_bytes(packet[1..HEADER_SIZE].try_into().expect("eight bytes"));
        let payload = packet[HEADER_SIZE..].to_vec();
        if packet[0] == REQUEST {
            let host = self.0.host.clone();
            return self.start(handler(Call { from, request: payload, host, number }));
        }
        if let Some((_, slot)) = self.0.waiters.calls.borrow_mut().remove(&number) {
            slot.fill(Some(payload));
        }
        self.run();
    }

    /// For [`Node::disconnected_from`](crate::Node::disconnected_from): fails each [`try_call`] to
    /// the peer. The tasks notice that in the next [`run`](Self::run) or [`start`](Self::start).
    pub fn fail_calls(&self, peer: NodeId) {
        self.0.waiters.calls.borrow_mut().retain(|_, (to, slot)| {
            if *to == peer {
                slot.fill(None);
            }
            *to != peer
        });
    }

    /// For [`Node::synced`](crate::Node::synced): completes this [`sync`] and all earlier ones. Then
    /// it acts like [`run`](Self::run).
    pub fn synced(&self, token: u64) {
        let syncs = &self.0.waiters.syncs;
        let count = syncs.borrow().partition_point(|&(other, _)| other <= token);
        syncs.borrow_mut().drain(..count).for_each(|(_, slot)| slot.fill(Ok(())));
        self.run();
    }
}
