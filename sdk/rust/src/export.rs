//! The events of `host.h` as C functions. None of them lets a panic unwind into raftsim.
//!
//! Their safety rests on that header: `node` is what `start` returned, one event runs at a time,
//! and the other pointers are valid during the call.
use crate::host::c_text;
use crate::node::{REQUIREMENT_BITS, REQUIREMENT_SHIFT};
use crate::{Config, Declaration, Entry, Extension, Host, Members, Node, ffi, panic};
use crate::{NODE_MAX, NodeOption};
use std::ffi::CString;
use std::os::raw::{c_char, c_void};
use std::time::Duration;

/// Defines the symbol `raftsim_host` for a type that implements [`Node`].
#[macro_export]
macro_rules! export {
    ($node:ty) => {
        const _: () = {
            #[unsafe(export_name = "raftsim_host")]
            static RAFTSIM_HOST: $crate::Impl = $crate::implementation::<$node>();
        };
    };
}

/// Iterators are not available in constants.
macro_rules! bits {
    ($flags:expr) => {{
        let (mut bits, mut i) = (0, 0);
        while i < $flags.len() {
            bits |= $flags[i] as u32;
            i += 1;
        }
        bits
    }};
}
pub(crate) use bits;

const fn quorums(sizes: &[u8]) -> [u8; NODE_MAX + 1] {
    assert!(sizes.len() <= NODE_MAX + 1, "a list of quorums has at most 64 elements");
    let (mut all, mut i) = ([0; NODE_MAX + 1], 0);
    while i < sizes.len() {
        all[i] = sizes[i];
        i += 1;
    }
    all
}

const NO_OPTION: ffi::DeclaredOption =
    ffi::DeclaredOption { name: [0; 40], count: 0, values: [0; 8] };

const fn option(declared: NodeOption) -> ffi::DeclaredOption {
    let (name, values) = (declared.name.as_bytes(), declared.values);
    let (mut raw, mut i) = (NO_OPTION, 0);
    assert!(name.len() < raw.name.len(), "the name of an option has at most 39 characters");
    assert!(values.len() <= raw.values.len(), "an option has at most 8 values");
    while i < name.len() {
        raw.name[i] = name[i];
        i += 1;
    }
    while (raw.count as usize) < values.len() {
        raw.values[raw.count as usize] = values[raw.count as usize];
        raw.count += 1;
    }
    raw
}

const fn options(declared: &[NodeOption]) -> [ffi::DeclaredOption; ffi::OPTIONS_MAX] {
    assert!(declared.len() <= ffi::OPTIONS_MAX, "a node has at most 32 options");
    let (mut all, mut i) = ([NO_OPTION; ffi::OPTIONS_MAX], 0);
    while i < declared.len() {
        all[i] = option(declared[i]);
        i += 1;
    }
    all
}

/// The value of `raftsim_host`.
pub const fn implementation<N: Node>() -> ffi::Impl {
    let declared = N::DECLARATION;
    let events = ffi::Events {
        start: start::<N>,
        stop: stop::<N>,
        receive: receive::<N>,
        timer: timer::<N>,
        propose: propose::<N>,
        status: if declared.level >= 1 { Some(status::<N>) } else { None },
        entry: if declared.level >= 2 { Some(entry::<N>) } else { None },
        synced: synced::<N>,
        compact: compact::<N>,
        read: read::<N>,
        open_session: open_session::<N>,
        change: change::<N>,
        transfer: transfer::<N>,
        stacks: Some(stacks::<N>),
    };
    let later_events =
        ffi::LaterEvents { disconnected: disconnected::<N>, shutdown: shutdown::<N> };
    declare(declared, N::EXTENSIONS, N::OPTIONS, N::FIRST_INDEX, events, later_events)
}

pub(crate) const fn declare(
    declared: Declaration,
    extensions: &[Extension],
    declared_options: &[NodeOption],
    first_index: u64,
    events: ffi::Events,
    later_events: ffi::LaterEvents,
) -> ffi::Impl {
    assert!(declared.level <= 3, "the level is 0, 1, 2 or 3");
    assert!(first_index >= 1 && first_index <= 1 << 52, "the first index is from 1 to 2^52");
    let implied = if declared_options.is_empty() { 0 } else { ffi::HAS_OPTIONS };
    let extensions = bits!(extensions) | implied;
    ffi::Impl {
        version: ffi::VERSION,
        level: declared.level,
        capabilities: bits!(declared.capabilities) | extensions & !REQUIREMENT_BITS,
        requirements: bits!(declared.requirements)
            | (extensions & REQUIREMENT_BITS).rotate_right(REQUIREMENT_SHIFT),
        variations: bits!(declared.variations)
            | if first_index == 1 { 0 } else { ffi::HAS_FIRST_INDEX },
        command_max: declared.command_max,
        election_min_us: declared.election_min.as_micros() as u64,
        election_max_us: declared.election_max.as_micros() as u64,
        heartbeat_us: declared.heartbeat.as_micros() as u64,
        election_quorum: quorums(declared.election_quorum),
        commit_quorum: quorums(declared.commit_quorum),
        events,
        options: options(declared_options),
        stall_points: 0,
        later_events,
        first_index,
    }
}

struct Instance<N> {
    host: Host,
    node: Option<N>, // None if it panicked while starting.
    /// The node's invariants may be broken, so it gets no further event.
    has_panicked: bool,
    stacks: CString, // The host borrows it.
}

/// Returns the configuration, and the value of each option.
pub(crate) unsafe fn read_config(
    raw: *const ffi::Config,
    declared: &[NodeOption],
) -> (Config, Vec<(&'static str, u64)>) {
    let raw = unsafe { &*raw };
    let options = declared.iter().map(|option| option.name).zip(raw.options).collect();
    let config = Config {
        id: raw.id,
        node_count: raw.node_count,
        voters: raw.voters,
        seed: raw.seed,
        election_min: Duration::from_micros(raw.election_min_us),
        election_max: Duration::from_micros(raw.election_max_us),
        heartbeat: Duration::from_micros(raw.heartbeat_us),
        lease: Duration::from_micros(raw.lease_us),
        batch_max: raw.batch_max,
        window: raw.window,
        chunk_max: raw.chunk_max,
        compact_after: raw.compact_after,
        pre_vote: raw.pre_vote,
        check_quorum: raw.check_quorum,
        is_tracing: raw.is_tracing,
        is_probe: raw.is_probe,
        file_corruption: raw.file_corruption,
    };
    (config, options)
}

unsafe extern "C" fn start<N: Node>(host: *mut ffi::Host, raw: *const ffi::Config) -> *mut c_void {
    let (config, options) = unsafe { read_config(raw, N::OPTIONS) };
    let host = unsafe { Host::attach(host, &config, options) };
    panic::install_hook(N::EXTENSIONS.contains(&Extension::FileErrors));
    let node = panic::catch(&host, || N::start(host.clone(), &config));
    let (has_panicked, stacks) = (node.is_none(), CString::default());
    Box::into_raw(Box::new(Instance { host, node, has_panicked, stacks })).cast()
}

unsafe extern "C" fn stop<N: Node>(node: *mut c_void) {
    let Instance { host, node, .. } = *unsafe { Box::from_raw(node.cast::<Instance<N>>()) };
    host.detach();
    panic::catch(&host, || drop(node));
}

unsafe fn handle<N: Node>(node: *mut c_void, event: impl FnOnce(&mut N)) {
    let instance = unsafe { &mut *node.cast::<Instance<N>>() };
    if let (Some(node), false) = (&mut instance.node, instance.has_panicked) {
        instance.has_panicked = panic::catch(&instance.host, || event(node)).is_none();
    }
}

unsafe extern "C" fn receive<N: Node>(node: *mut c_void, from: u32, bytes: *const u8, size: usize) {
    unsafe { handle(node, |node: &mut N| node.receive(from, ffi::slice(bytes, size))) }
}

unsafe extern "C" fn timer<N: Node>(node: *mut c_void, timer: u64) {
    unsafe { handle(node, |node: &mut N| node.timer(timer)) }
}

unsafe extern "C" fn propose<N: Node>(node: *mut c_void, id: u64, bytes: *const u8, size: usize) {
    unsafe { handle(node, |node: &mut N| node.propose(id, ffi::slice(bytes, size))) }
}

unsafe extern "C" fn status<N: Node>(node: *mut c_void, out: *mut ffi::Status) {
    unsafe {
        handle(node, |node: &mut N| {
            let out = &mut *out;
            out.common = node.status();
            if N::EXTENSIONS.contains(&Extension::NextIndexes) {
                out.next = node.next_indexes();
            }
            if N::EXTENSIONS.contains(&Extension::Recovery) {
                out.is_recovering = node.is_recovering();
            }
        })
    }
}

unsafe extern "C" fn entry<N: Node>(node: *mut c_void, index: u64, out: *mut Entry) {
    unsafe { handle(node, |node: &mut N| out.write(node.entry(index))) }
}

unsafe extern "C" fn synced<N: Node>(node: *mut c_void, token: u64) {
    unsafe { handle(node, |node: &mut N| node.synced(token)) }
}

unsafe extern "C" fn compact<N: Node>(node: *mut c_void) {
    unsafe { handle(node, N::compact) }
}

unsafe extern "C" fn read<N: Node>(node: *mut c_void, request: u64) {
    unsafe { handle(node, |node: &mut N| node.read(request)) }
}

unsafe extern "C" fn open_session<N: Node>(node: *mut c_void, request: u64) {
    unsafe { handle(node, |node: &mut N| node.open_session(request)) }
}

unsafe extern "C" fn change<N: Node>(
    node: *mut c_void,
    request: u64,
    wanted: *const Members,
    is_joint: bool,
) {
    unsafe { handle(node, |node: &mut N| node.change(request, *wanted, is_joint)) }
}

unsafe extern "C" fn transfer<N: Node>(node: *mut c_void, request: u64, target: u32) {
    unsafe { handle(node, |node: &mut N| node.transfer(request, target)) }
}

unsafe extern "C" fn disconnected<N: Node>(node: *mut c_void, peer: u32) {
    unsafe { handle(node, |node: &mut N| node.disconnected_from(peer)) }
}

unsafe extern "C" fn shutdown<N: Node>(node: *mut c_void) {
    unsafe { handle(node, N::begin_shutdown) }
}

unsafe extern "C" fn stacks<N: Node>(node: *mut c_void) -> *const c_char {
    let mut text = String::new();
    unsafe { handle(node, |node: &mut N| text = node.stacks()) };
    let instance = unsafe { &mut *node.cast::<Instance<N>>() };
    instance.stacks = c_text(text);
    instance.stacks.as_ptr()
}
