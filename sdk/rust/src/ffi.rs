//! The structs of `raftsim/host.h`. `Entry` and `Members` have its layout, too.
use crate::{Entry, Members, NODE_MAX, NodeSet};
use std::os::raw::{c_char, c_int, c_void};

pub const VERSION: u32 = 1;
pub const HAS_OPTIONS: u32 = 131072;
pub const HAS_FIRST_INDEX: u32 = 64;
pub const OPTIONS_MAX: usize = 32;

#[derive(Clone, Copy)]
#[repr(C)]
pub struct DeclaredOption {
    pub name: [u8; 40],
    pub count: u32,
    pub values: [u64; 8],
}

#[repr(C)]
pub struct Config {
    pub implementation: *const Impl,
    pub id: u32,
    pub node_count: u32,
    pub voters: NodeSet,
    pub seed: u64,
    pub election_min_us: u64,
    pub election_max_us: u64,
    pub heartbeat_us: u64,
    pub lease_us: u64,
    pub batch_max: u32,
    pub window: u32,
    pub chunk_max: u32,
    pub compact_after: u32,
    pub pre_vote: bool,
    pub check_quorum: bool,
    pub is_tracing: bool,
    pub is_probe: bool,
    pub file_corruption: bool,
    pub options: [u64; OPTIONS_MAX],
}

#[repr(C)]
pub struct Status {
    pub common: crate::Status,
    pub next: [u64; NODE_MAX + 1],
    pub is_recovering: bool,
    pub is_deferred: bool,
}

#[repr(C)]
pub struct Promise {
    pub kind: c_int,
    pub candidate: u32,
    pub term: u64,
    pub index: u64,
    pub index_term: u64,
}

#[derive(Clone, Copy, Default)]
#[repr(C)]
pub struct Schedule {
    pub seed: u32,
    pub stall_point: u32,
    pub stall_us: u64,
}

type Text = *const c_char;

#[repr(C)]
pub struct Host {
    pub now_us: u64,
    pub send: unsafe extern "C" fn(*mut Host, u32, *const u8, usize, Text, *const Promise),
    pub set_timer: unsafe extern "C" fn(*mut Host, u64, u64),
    pub cancel_timer: unsafe extern "C" fn(*mut Host, u64),
    pub apply: unsafe extern "C" fn(*mut Host, u64, *const u8, usize, c_int),
    pub snapshot: unsafe extern "C" fn(*mut Host, *mut usize) -> *const u8,
    pub restore: unsafe extern "C" fn(*mut Host, u64, *const u8, usize),
    pub reply: unsafe extern "C" fn(*mut Host, u64, c_int, u64),
    pub log: unsafe extern "C" fn(*mut Host, Text),
    pub panic: unsafe extern "C" fn(*mut Host, Text, Text),
    pub exit: unsafe extern "C" fn(*mut Host),
    pub open: unsafe extern "C" fn(*mut Host, Text, u32) -> c_int,
    pub close: unsafe extern "C" fn(*mut Host, c_int) -> c_int,
    pub pread: unsafe extern "C" fn(*mut Host, c_int, *mut u8, usize, u64) -> i64,
    pub pwrite: unsafe extern "C" fn(*mut Host, c_int, *const u8, usize, u64) -> i64,
    pub size: unsafe extern "C" fn(*mut Host, c_int) -> i64,
    pub truncate: unsafe extern "C" fn(*mut Host, c_int, u64) -> c_int,
    pub allocate: unsafe extern "C" fn(*mut Host, c_int, u64) -> c_int,
    pub sync: unsafe extern "C" fn(*mut Host, c_int) -> c_int,
    pub sync_async: unsafe extern "C" fn(*mut Host, c_int, u64) -> c_int,
    pub sync_directory: unsafe extern "C" fn(*mut Host, Text) -> c_int,
    pub rename: unsafe extern "C" fn(*mut Host, Text, Text) -> c_int,
    pub unlink: unsafe extern "C" fn(*mut Host, Text) -> c_int,
    pub mkdir: unsafe extern "C" fn(*mut Host, Text) -> c_int,
    pub list: unsafe extern "C" fn(*mut Host, Text, u32, *mut u8, usize) -> c_int,
    pub lock: unsafe extern "C" fn(*mut Host, c_int) -> c_int,
    pub schedule: Schedule,
    pub wall_us: u64,
    pub all_syncs_succeeded: bool,
    pub stat: unsafe extern "C" fn(*mut Host, Text, *mut crate::Stat) -> c_int,
    pub fstat: unsafe extern "C" fn(*mut Host, c_int, *mut crate::Stat) -> c_int,
    pub link: unsafe extern "C" fn(*mut Host, Text, Text) -> c_int,
    pub sync_directory_async: unsafe extern "C" fn(*mut Host, Text, u64) -> c_int,
}

/// The type of the symbol `raftsim_host`.
#[repr(C)]
pub struct Impl {
    pub(crate) version: u32,
    pub(crate) level: u32,
    pub(crate) capabilities: u32,
    pub(crate) requirements: u32,
    pub(crate) variations: u32,
    pub(crate) command_max: u32,
    pub(crate) election_min_us: u64,
    pub(crate) election_max_us: u64,
    pub(crate) heartbeat_us: u64,
    pub(crate) election_quorum: [u8; NODE_MAX + 1],
    pub(crate) commit_quorum: [u8; NODE_MAX + 1],
    pub(crate) events: Events,
    pub(crate) options: [DeclaredOption; OPTIONS_MAX],
    pub(crate) stall_points: u32,
    pub(crate) later_events: LaterEvents,
    pub(crate) first_index: u64,
}

/// The functions of `struct host_impl` before its options.
#[repr(C)]
pub struct Events {
    pub(crate) start: unsafe extern "C" fn(*mut Host, *const Config) -> *mut c_void,
    pub(crate) stop: unsafe extern "C" fn(*mut c_void),
    pub(crate) receive: unsafe extern "C" fn(*mut c_void, u32, *const u8, usize),
    pub(crate) timer: unsafe extern "C" fn(*mut c_void, u64),
    pub(crate) propose: unsafe extern "C" fn(*mut c_void, u64, *const u8, usize),
    pub(crate) status: Option<unsafe extern "C" fn(*mut c_void, *mut Status)>,
    pub(crate) entry: Option<unsafe extern "C" fn(*mut c_void, u64, *mut Entry)>,
    pub(crate) synced: unsafe extern "C" fn(*mut c_void, u64),
    pub(crate) compact: unsafe extern "C" fn(*mut c_void),
    pub(crate) read: unsafe extern "C" fn(*mut c_void, u64),
    pub(crate) open_session: unsafe extern "C" fn(*mut c_void, u64),
    pub(crate) change: unsafe extern "C" fn(*mut c_void, u64, *const Members, bool),
    pub(crate) transfer: unsafe extern "C" fn(*mut c_void, u64, u32),
    pub(crate) stacks: Option<unsafe extern "C" fn(*mut c_void) -> Text>,
}

/// Those after its options.
#[repr(C)]
pub struct LaterEvents {
    pub(crate) disconnected: unsafe extern "C" fn(*mut c_void, u32),
    pub(crate) shutdown: unsafe extern "C" fn(*mut c_void),
}

/// # Safety
/// `bytes` points to `size` bytes that stay valid for `'a`. It may be null if `size` is 0.
pub unsafe fn slice<'a>(bytes: *const u8, size: usize) -> &'a [u8] {
    if size == 0 {
        return &[];
    }
    unsafe { std::slice::from_raw_parts(bytes, size) }
}
