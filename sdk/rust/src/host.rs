//! The calls of a node, except those on files.
use crate::{Config, NodeId, ffi};
use std::cell::{Cell, RefCell};
use std::ffi::CString;
use std::fmt::{self, Display};
use std::ops::RangeInclusive;
use std::os::raw::c_int;
use std::{ptr, rc::Rc, time::Duration};

/// The host of one node: its network, timers, clock, random source, state machine and files.
///
/// Clones share the host, so each part of a library can own one. Once the node has stopped, all
/// calls are ignored, and those on files fail.
#[derive(Clone)]
pub struct Host(Rc<Shared>);

struct Shared {
    raw: Cell<*mut ffi::Host>, // Null after the node has stopped.
    is_tracing: bool,
    options: Vec<(&'static str, u64)>,
    random: Cell<u64>,
    event_us: Cell<u64>,
    ahead_us: Cell<u64>,
    clock_reads: Cell<u64>, // In this event.
}

thread_local! {
    static CURRENT: RefCell<Option<Host>> = const { RefCell::new(None) };
}

/// Calls a function of `struct host`, and returns its result; `None` if the node has stopped.
macro_rules! call {
    ($host:expr, $function:ident $(, $argument:expr)*) => {
        // SAFETY: the pointer is valid until `detach`, and the arguments outlive the call.
        $host.raw().map(|raw| unsafe { ((*raw).$function)(raw $(, $argument)*) })
    };
}
pub(crate) use call;

/// How a request ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The command was applied; or the read sees all that this node has applied now.
    Ok,
    /// The session was opened, and has this id, which is not 0.
    Session(u64),
    /// The request has not taken effect, and never will.
    Refused {
        /// The node to ask instead, or 0.
        leader: NodeId,
    },
    /// The request may still take effect. Never replying means the same.
    Unknown,
    /// `Ok` for a read that relied on the leader's lease (D 6.4.1).
    ByLease,
    /// The command's session is unknown or has expired.
    NoSession,
}

/// What becomes of a committed command. All nodes must execute the same entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The state machine executes it.
    Executed,
    /// An earlier entry has executed it (D 6.3).
    Duplicate,
    /// The entry is void: its session has expired, or the node discards it for another reason.
    Expired,
}

/// Level 3: what the receiver of a packet will rely on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Promise {
    /// A vote. A vote request promises a vote for its sender.
    Vote { term: u64, candidate: NodeId },
    /// The acknowledgement of the entry `index`, whose term is `index_term`.
    Append { term: u64, index: u64, index_term: u64 },
    /// A pre-vote, with the term of its candidate and not the next one.
    PreVote { term: u64, candidate: NodeId },
}

pub(crate) fn c_text(text: impl Display) -> CString {
    CString::new(text.to_string().replace('\0', "\\0")).unwrap_or_default()
}

impl Host {
    /// # Safety
    /// `raw` stays valid until `detach`.
    pub(crate) unsafe fn attach(
        raw: *mut ffi::Host,
        config: &Config,
        options: Vec<(&'static str, u64)>,
    ) -> Self {
        Self(Rc::new(Shared {
            raw: Cell::new(raw),
            is_tracing: config.is_tracing,
            options,
            random: Cell::new(config.seed),
            event_us: Cell::new(0),
            ahead_us: Cell::new(0),
            clock_reads: Cell::new(0),
        }))
    }

    pub(crate) fn is_tracing(&self) -> bool {
        self.0.is_tracing
    }

    pub(crate) fn detach(&self) {
        self.0.raw.set(ptr::null_mut());
    }

    pub(crate) fn raw(&self) -> Option<*mut ffi::Host> {
        Some(self.0.raw.get()).filter(|raw| !raw.is_null())
    }

    /// Runs one event of this host's node. `event` does not unwind.
    pub(crate) fn enter<T>(&self, event: impl FnOnce() -> T) -> T {
        if let Some(raw) = self.raw() {
            // SAFETY: the pointer is valid until `detach`.
            self.0.event_us.set(unsafe { (*raw).now_us });
        }
        self.0.clock_reads.set(0);
        let outer = CURRENT.with(|current| current.replace(Some(self.clone())));
        let result = event();
        CURRENT.with(|current| current.replace(outer));
        result
    }

    /// Returns the host of the node whose event is running. It serves code that cannot be given a
    /// host, such as a global logger or the clock of an async runtime.
    pub fn current() -> Option<Host> {
        CURRENT.try_with(|current| current.borrow().clone()).ok().flatten()
    }

    /// Returns the value that one of [`Node::OPTIONS`](crate::Node::OPTIONS) has in this run. Any
    /// other name panics.
    #[track_caller]
    pub fn option(&self, name: &str) -> u64 {
        match self.0.options.iter().find(|option| option.0 == name) {
            Some(option) => option.1,
            None => panic!("the option {name} is not declared"),
        }
    }

    /// Returns the node's monotonic clock. It stands still during an event, except that each
    /// reading after the 1,000th moves it ahead by a millisecond, for good, so that a loop that
    /// waits for it ends.
    pub fn now(&self) -> Duration {
        const FREE_READS: u64 = 1000;
        let Shared { event_us, ahead_us, clock_reads, .. } = &*self.0;
        clock_reads.set(clock_reads.get() + 1);
        if clock_reads.get() > FREE_READS {
            ahead_us.set(ahead_us.get() + 1000);
        }
        Duration::from_micros(event_us.get() + ahead_us.get())
    }

    /// Returns the node's wall clock at the start of the event. It differs between nodes, and jumps
    /// both ways. After the node has stopped, it is the epoch.
    pub fn wall(&self) -> std::time::SystemTime {
        // SAFETY: the pointer is valid until `detach`.
        let micros = self.raw().map_or(0, |raw| unsafe { (*raw).wall_us });
        std::time::UNIX_EPOCH + Duration::from_micros(micros)
    }

    /// Returns the next number of a random source (SplitMix64) that [`Config::seed`] seeds.
    pub fn random(&self) -> u64 {
        split_mix(&self.0.random)
    }

    /// Returns a random number in the range. Panics if that is empty.
    pub fn random_in(&self, range: RangeInclusive<u64>) -> u64 {
        assert!(!range.is_empty(), "the range {range:?} is empty");
        let count = u128::from(range.end() - range.start()) + 1;
        range.start() + ((u128::from(self.random()) * count) >> 64) as u64
    }

    /// Returns a random whole number of microseconds in the range, such as an election timeout.
    pub fn random_duration(&self, range: RangeInclusive<Duration>) -> Duration {
        Duration::from_micros(self.random_in(micros(*range.start())..=micros(*range.end())))
    }

    /// Sends a packet. The label describes it in traces, and starts with its type as one word. It
    /// is formatted only for a trace, so `format_args!` costs nothing otherwise.
    pub fn send(&self, to: NodeId, packet: &[u8], label: impl Display) {
        self.send_with_promise(to, packet, label, None);
    }

    /// Level 3: [`send`](Self::send), with what the receiver will rely on.
    pub fn send_with_promise(
        &self,
        to: NodeId,
        packet: &[u8],
        label: impl Display,
        promise: Option<Promise>,
    ) {
        let promise = promise.map(|promise| {
            let (kind, candidate, term, index, index_term) = match promise {
                Promise::Vote { term, candidate } => (0, candidate, term, 0, 0),
                Promise::Append { term, index, index_term } => (1, 0, term, index, index_term),
                Promise::PreVote { term, candidate } => (2, candidate, term, 0, 0),
            };
            ffi::Promise { kind, candidate, term, index, index_term }
        });
        let promise = promise.as_ref().map_or(ptr::null(), |promise| promise);
        let label = self.0.is_tracing.then(|| c_text(label));
        let label = label.as_ref().map_or(ptr::null(), |label| label.as_ptr());
        call!(self, send, to, packet.as_ptr(), packet.len(), label, promise);
    }

    /// Starts or restarts a timer, which fires once. The node chooses the ids of its timers. The
    /// delay is rounded up to microseconds.
    pub fn set_timer(&self, timer: u64, delay: Duration) {
        call!(self, set_timer, timer, micros(delay));
    }

    /// Stops a timer, if it is running.
    pub fn cancel_timer(&self, timer: u64) {
        call!(self, cancel_timer, timer);
    }

    /// Executes a committed command. Apply commands in log order, and skip other entries.
    pub fn apply(&self, index: u64, command: &[u8]) {
        self.apply_with_verdict(index, command, Verdict::Executed);
    }

    /// [`apply`](Self::apply) for a node that does not execute every committed command. That needs
    /// no sessions.
    pub fn apply_with_verdict(&self, index: u64, command: &[u8], verdict: Verdict) {
        call!(self, apply, index, command.as_ptr(), command.len(), verdict as c_int);
    }

    /// Returns the present state of the state machine.
    pub fn snapshot(&self) -> Vec<u8> {
        let mut size = 0;
        let bytes = call!(self, snapshot, &mut size).unwrap_or(ptr::null());
        // SAFETY: the bytes are valid until the next snapshot.
        unsafe { ffi::slice(bytes, size) }.to_vec()
    }

    /// Replaces the state machine by a snapshot, from any node, of the log up to `index`.
    pub fn restore(&self, index: u64, snapshot: &[u8]) {
        call!(self, restore, index, snapshot.as_ptr(), snapshot.len());
    }

    /// Ends a request, in the event that brought it or in a later one.
    pub fn reply(&self, request: u64, outcome: Outcome) {
        self.reply_read(request, outcome, 0);
    }

    /// Like [`Host::reply`], with the read index of a read that is served. It is checked if the node
    /// declares [`Extension::ReadIndexes`](crate::Extension::ReadIndexes).
    pub fn reply_read(&self, request: u64, outcome: Outcome, index: u64) {
        let (outcome, value) = match outcome {
            Outcome::Ok => (0, index),
            Outcome::Session(session) => (0, session),
            Outcome::Refused { leader } => (1, leader.into()),
            Outcome::Unknown => (2, 0),
            Outcome::ByLease => (3, index),
            Outcome::NoSession => (4, 0),
        };
        call!(self, reply, request, outcome, value);
    }

    /// Adds a line to traces and reports. It is formatted only for them.
    pub fn log(&self, text: impl Display) {
        if self.0.is_tracing {
            let text = c_text(text);
            call!(self, log, text.as_ptr());
        }
    }

    /// Reports an error that a library only logs or returns, as if it had panicked. `kind` is part
    /// of the finding's signature, so it should have no varying numbers.
    pub fn panic(&self, kind: &str, text: impl Display) {
        let (kind, text) = (c_text(kind), c_text(text));
        call!(self, panic, kind.as_ptr(), text.as_ptr());
    }

    /// Stops the node after this event. It is restarted later.
    pub fn exit(&self) {
        call!(self, exit);
    }
}

/// Advances a SplitMix64 generator, and returns its next number.
pub(crate) fn split_mix(state: &Cell<u64>) -> u64 {
    let mut x = state.get().wrapping_add(0x9e37_79b9_7f4a_7c15);
    state.set(x);
    x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}

/// Rounds up, so that a timer never fires before its deadline.
fn micros(duration: Duration) -> u64 {
    duration.saturating_add(Duration::from_nanos(999)).as_micros().try_into().unwrap_or(u64::MAX)
}

impl fmt::Debug for Host {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.debug_struct("Host").finish_non_exhaustive()
    }
}
