//! Runs a Raft that uses `std::thread`, `std::sync`, `std::time`, `std::fs` and statics, as
//! `raftsim/threaded.h` describes. Each node is like a process of its own.
//!
//! Implement [`Node`], and name the type in [`export_threaded!`](crate::export_threaded). A panic in
//! any thread is a finding, even if the node would catch it.
//!
//! Rust's locks make no call unless they are contended, so raftsim finds races only in a node that
//! is built like this, as [`Test`](crate::Test) does. The explicit target keeps the flags from build scripts.
//!
//! ```sh
//! RUSTFLAGS="-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=3 \
//!     -Cllvm-args=-sanitizer-coverage-trace-pc" cargo build --target "$(uname -m)-unknown-linux-gnu"
//! ```
//!
//! A transport either uses [`call`] and [`Node::serve_call`], or sends packets and implements
//! [`Node::receive`].
mod calls;
mod record_log;

pub use calls::{Call, Reply, call};
pub use record_log::RecordLog;

use crate::export::{declare, read_config};
use crate::{Config, Declaration, Entry, Extension, Host, Members, NodeId, ffi, panic};
use crate::{NODE_MAX, NodeOption, Status};
use std::os::raw::c_void;
use std::ptr;
use std::sync::Mutex;

/// A Raft node with threads. The methods are those of [`crate::Node`], but each event runs in a new
/// thread, and may block. A crash drops all threads and the heap, and runs no destructor.
///
/// The reports, from `defers_status` to `is_recovering`, run while all threads wait. One of them may
/// hold a lock then. If a report waits for it, raftsim defers the status. That report continues once
/// the lock is free, and its result is dropped, so `entry` may get an index that the log has just lost.
#[allow(unused_variables, missing_docs)]
pub trait Node: Sized + Sync + 'static {
    const DECLARATION: Declaration;
    const EXTENSIONS: &'static [Extension] = &[];
    const OPTIONS: &'static [NodeOption] = &[];
    const FIRST_INDEX: u64 = 1;
    /// The node implements [`defers_status`](Self::defers_status).
    const DEFERS_STATUS: bool = false;
    /// How many preemption points of one event can be stalled, from 32 to 4096.
    const STALL_POINTS: u32 = 32;

    /// Recovers from the node's files, and starts its threads. `Box::leak` gives such a reference.
    fn start(config: &Config) -> &'static Self;
    /// Takes a packet. A node that uses [`call`] keeps this default.
    fn receive(&'static self, from: NodeId, packet: &[u8]) {
        if let Some(call) = calls::receive(from, packet) {
            self.serve_call(call);
        }
    }
    /// Answers a [`call`] of another node, now or later. One incarnation sees a request at most
    /// once, even if the network duplicates it.
    fn serve_call(&'static self, call: Call) {
        unimplemented!("threads::call needs Node::serve_call")
    }
    fn propose(&'static self, request: u64, command: &[u8]);
    fn timer(&'static self, timer: u64) {
        unimplemented!("set_timer needs Node::timer")
    }
    fn synced(&'static self, token: u64) {
        unimplemented!("sync_async needs Node::synced")
    }
    fn compact(&'static self) {}
    fn read(&'static self, request: u64) {
        unimplemented!("Capability::Reads needs Node::read")
    }
    fn open_session(&'static self, request: u64) {
        unimplemented!("Capability::Sessions needs Node::open_session")
    }
    fn change(&'static self, request: u64, wanted: Members, is_joint: bool) {
        unimplemented!("Capability::Membership needs Node::change")
    }
    fn transfer(&'static self, request: u64, target: NodeId) {
        unimplemented!("Capability::Transfers needs Node::transfer")
    }
    /// Each pending [`call`] to the peer has failed by then, which is enough for many nodes.
    fn disconnected_from(&'static self, peer: NodeId) {}
    fn begin_shutdown(&'static self) {
        unimplemented!("Extension::Shutdowns needs Node::begin_shutdown")
    }

    /// Returns true if a thread is in the middle of a change that no lock of `status` guards.
    /// raftsim then keeps the last status, and calls no other report.
    fn defers_status(&self) -> bool {
        unimplemented!("DEFERS_STATUS needs Node::defers_status")
    }
    fn status(&self) -> Status {
        unimplemented!("the declared level needs Node::status")
    }
    fn entry(&self, index: u64) -> Entry {
        unimplemented!("the declared level needs Node::entry")
    }
    fn next_indexes(&self) -> [u64; NODE_MAX + 1] {
        unimplemented!("Extension::NextIndexes needs Node::next_indexes")
    }
    fn is_recovering(&self) -> bool {
        unimplemented!("Extension::Recovery needs Node::is_recovering")
    }
}

/// Defines the symbols `raftsim_host` and `raftsim_threaded` for a type that implements
/// [`threads::Node`](Node).
#[macro_export]
macro_rules! export_threaded {
    ($node:ty) => {
        $crate::export_threaded_library!();
        const _: () = {
            #[unsafe(export_name = "raftsim_host")]
            static RAFTSIM_HOST: $crate::Impl = $crate::threads::implementation::<$node>();
        };
    };
}

/// Defines the symbol `raftsim_threaded`.
#[doc(hidden)]
#[macro_export]
macro_rules! export_threaded_library {
    () => {
        const _: () = {
            #[repr(C)]
            struct Library(u32, unsafe extern "C" fn());
            unsafe extern "C" {
                fn threaded_quiet_end();
            }
            #[unsafe(export_name = "raftsim_threaded")]
            static RAFTSIM_THREADED: Library = Library(1, threaded_quiet_end);
        };
    };
}

struct Process {
    host: *mut ffi::Host,
    config: Config, // Its seed advances with each `Host`, so that their random numbers differ.
    options: Vec<(&'static str, u64)>,
}

// SAFETY: any thread may call the host, and it stays valid for ever.
unsafe impl Send for Process {}

/// No thread waits while it holds this lock, so it is never contended.
static PROCESS: Mutex<Option<Process>> = Mutex::new(None);

/// Returns the host of this node, for the calling thread. Its [`Host::now`] stands still, so take a
/// new one after a wait, or use `Instant`.
pub fn host() -> Host {
    without_preemption(attach_host)
}

fn attach_host() -> Host {
    let mut process = PROCESS.lock().expect("no thread panics with this lock");
    let process = process.as_mut().expect("the node has started");
    // SAFETY: the host stays valid for ever.
    let host = unsafe { Host::attach(process.host, &process.config, process.options.clone()) };
    process.config.seed = host.random();
    host.enter(|| ()); // This reads the clock.
    host
}

/// Runs code in which the thread is not preempted between basic blocks.
pub fn without_preemption<T>(code: impl FnOnce() -> T) -> T {
    unsafe extern "C" {
        fn threaded_preempt_blocks(is_allowed: bool) -> bool;
    }
    // SAFETY: this function has no requirements, and a panic in between ends the node.
    let was_allowed = unsafe { threaded_preempt_blocks(false) };
    let result = code();
    unsafe { threaded_preempt_blocks(was_allowed) };
    result
}

/// Runs code whose waits must be no preemption points, because it runs only in traced runs.
pub fn quiet<T>(code: impl FnOnce() -> T) -> T {
    unsafe extern "C" {
        fn threaded_quiet_begin();
        fn threaded_quiet_end();
    }
    // SAFETY: these functions have no requirements, and a panic in between ends the node.
    unsafe { threaded_quiet_begin() };
    let result = code();
    unsafe { threaded_quiet_end() };
    result
}

/// The value of `raftsim_host`.
#[doc(hidden)]
pub const fn implementation<N: Node>() -> ffi::Impl {
    const TASKS: u32 = 8;
    const DEFERRED_STATUS: u32 = 16;
    const STALL_POINTS: u32 = 32;
    let events = ffi::Events {
        start: start::<N>,
        stop,
        receive: receive::<N>,
        timer: timer::<N>,
        propose: propose::<N>,
        status: Some(status::<N>),
        entry: Some(entry::<N>),
        synced: synced::<N>,
        compact: compact::<N>,
        read: read::<N>,
        open_session: open_session::<N>,
        change: change::<N>,
        transfer: transfer::<N>,
        stacks: None,
    };
    let later_events =
        ffi::LaterEvents { disconnected: disconnected::<N>, shutdown: shutdown::<N> };
    let mut declared =
        declare(N::DECLARATION, N::EXTENSIONS, N::OPTIONS, N::FIRST_INDEX, events, later_events);
    declared.variations |=
        TASKS | STALL_POINTS | if N::DEFERS_STATUS { DEFERRED_STATUS } else { 0 };
    declared.stall_points = N::STALL_POINTS;
    declared
}

// The safety of these functions rests on threaded.h: `node` is what `start` returned, and the other
// pointers are valid during the call. The hook of a panic does not return, so nothing unwinds.

unsafe extern "C" fn start<N: Node>(
    raw: *mut ffi::Host,
    config: *const ffi::Config,
) -> *mut c_void {
    let (config, options) = unsafe { read_config(config, N::OPTIONS) };
    let process = Process { host: raw, config: config.clone(), options };
    *PROCESS.lock().expect("no thread panics with this lock") = Some(process);
    panic::install_reporting_hook();
    calls::start(config.seed);
    N::start(&config) as *const N as *mut c_void
}

extern "C" fn stop(_: *mut c_void) {}

unsafe fn node_at<N: Node>(node: *mut c_void) -> &'static N {
    unsafe { &*node.cast::<N>() }
}

unsafe extern "C" fn receive<N: Node>(node: *mut c_void, from: u32, bytes: *const u8, size: usize) {
    unsafe { node_at::<N>(node).receive(from, ffi::slice(bytes, size)) }
}

unsafe extern "C" fn timer<N: Node>(node: *mut c_void, timer: u64) {
    if !calls::timer(timer) {
        unsafe { node_at::<N>(node) }.timer(timer)
    }
}

unsafe extern "C" fn propose<N: Node>(node: *mut c_void, id: u64, bytes: *const u8, size: usize) {
    unsafe { node_at::<N>(node).propose(id, ffi::slice(bytes, size)) }
}

unsafe extern "C" fn status<N: Node>(node: *mut c_void, out: *mut ffi::Status) {
    let (node, out) = unsafe { (node_at::<N>(node), &mut *out) };
    out.is_deferred = N::DEFERS_STATUS && node.defers_status();
    if out.is_deferred {
        return;
    }
    out.common = node.status();
    if N::EXTENSIONS.contains(&Extension::NextIndexes) {
        out.next = node.next_indexes();
    }
    out.is_recovering = N::EXTENSIONS.contains(&Extension::Recovery) && node.is_recovering();
}

unsafe extern "C" fn entry<N: Node>(node: *mut c_void, index: u64, out: *mut Entry) {
    unsafe { ptr::write(out, node_at::<N>(node).entry(index)) }
}

unsafe extern "C" fn synced<N: Node>(node: *mut c_void, token: u64) {
    unsafe { node_at::<N>(node) }.synced(token)
}

unsafe extern "C" fn compact<N: Node>(node: *mut c_void) {
    unsafe { node_at::<N>(node) }.compact()
}

unsafe extern "C" fn read<N: Node>(node: *mut c_void, request: u64) {
    unsafe { node_at::<N>(node) }.read(request)
}

unsafe extern "C" fn open_session<N: Node>(node: *mut c_void, request: u64) {
    unsafe { node_at::<N>(node) }.open_session(request)
}

unsafe extern "C" fn change<N: Node>(
    node: *mut c_void,
    request: u64,
    wanted: *const Members,
    is_joint: bool,
) {
    unsafe { node_at::<N>(node).change(request, *wanted, is_joint) }
}

unsafe extern "C" fn transfer<N: Node>(node: *mut c_void, request: u64, target: u32) {
    unsafe { node_at::<N>(node) }.transfer(request, target)
}

unsafe extern "C" fn disconnected<N: Node>(node: *mut c_void, peer: u32) {
    calls::disconnected(peer);
    unsafe { node_at::<N>(node) }.disconnected_from(peer)
}

unsafe extern "C" fn shutdown<N: Node>(node: *mut c_void) {
    unsafe { node_at::<N>(node) }.begin_shutdown()
}
