// forward.rs - a node in Rust, by the layout of node.h: each call goes on to the naive node, which is C.
#![crate_type = "cdylib"]
use std::os::raw::{c_char, c_void};

type Node = *const c_void;
type Data = *const c_void;
type Out = *mut c_void;

#[repr(C)]
pub struct Entry([u64; 5]);
#[repr(C)]
pub struct Progress(u64, u64);

#[repr(C)]
pub struct Impl {
    version: u32,
    name: *const c_char,
    size: usize,
    log_max: u32,
    supports: u32,
    start: extern "C" fn(Node, Data, Data, Out),
    step: extern "C" fn(Node, Data, Out),
    stop: extern "C" fn(Node),
    view: extern "C" fn(Node, Out),
    entry: extern "C" fn(Node, u64) -> Entry,
    verdict: extern "C" fn(Node, u64) -> u32,
    members: extern "C" fn(Node, Out),
    image: extern "C" fn(Node, Out),
    progress: extern "C" fn(Node, u8) -> Progress,
    promise: extern "C" fn(Data, usize, Out) -> bool,
    optional: [usize; 4], // describe, save, load, marks
    is_strict: bool,
}
unsafe impl Sync for Impl {}

extern "C" {
    static node_naive: Impl;
}
fn naive() -> &'static Impl {
    unsafe { &node_naive }
}

extern "C" fn start(n: Node, config: Data, disk: Data, out: Out) { (naive().start)(n, config, disk, out) }
extern "C" fn step(n: Node, event: Data, out: Out) { (naive().step)(n, event, out) }
extern "C" fn stop(n: Node) { (naive().stop)(n) }
extern "C" fn view(n: Node, out: Out) { (naive().view)(n, out) }
extern "C" fn entry(n: Node, index: u64) -> Entry { (naive().entry)(n, index) }
extern "C" fn verdict(n: Node, index: u64) -> u32 { (naive().verdict)(n, index) }
extern "C" fn members(n: Node, out: Out) { (naive().members)(n, out) }
extern "C" fn image(n: Node, out: Out) { (naive().image)(n, out) }
extern "C" fn progress(n: Node, peer: u8) -> Progress { (naive().progress)(n, peer) }
extern "C" fn promise(bytes: Data, size: usize, out: Out) -> bool { (naive().promise)(bytes, size, out) }

// The numbers are those of node.h, and of the end of node_naive.c.
#[no_mangle]
pub static raftsim_node: Impl = Impl {
    version: 3, name: std::ptr::null(), size: 8, log_max: 512, supports: 64 + 128 + 256,
    start, step, stop, view, entry, verdict, members, image, progress, promise,
    optional: [0; 4], is_strict: false,
};
