//! The calls of `machine.h` as C functions. None of them lets a panic unwind into raftsim.
//!
//! Their safety rests on that header: `memory` is the machine's own, and zeroed before its start,
//! one call runs at a time, and the other pointers are valid during the call.
use super::{Command, Machine, Random, Store, ThreadedStore, ffi};
use crate::Directory;
use crate::export::bits;
use crate::ffi::slice;
use crate::host::c_text;
use crate::panic::{self, abort_on_panic};
use std::error::Error;
use std::ffi::CString;
use std::marker::PhantomData;
use std::os::raw::{c_char, c_void};
use std::time::{Duration, UNIX_EPOCH};
use std::{mem, ptr};

/// Defines the symbol `raftsim_machine` for a type that implements
/// [`Machine`](crate::machine::Machine).
///
/// | form | the type also implements |
/// |---|---|
/// | `export_machine!(Type)` | `Default` |
/// | `export_machine!(store Type)` | [`Store`](crate::machine::Store) |
/// | `export_machine!(threaded Type)` | `Default` and `Send` |
/// | `export_machine!(threaded store Type)` | [`ThreadedStore`](crate::machine::ThreadedStore) |
///
/// A threaded machine runs like a process of its own, with threads and statics. Each call runs in a
/// new thread, and no thread runs between calls. A crash runs no destructor.
#[macro_export]
macro_rules! export_machine {
    (threaded store $machine:ty) => {
        $crate::export_threaded_library!();
        $crate::export_machine!(@ threaded_store $machine);
    };
    (threaded $machine:ty) => {
        $crate::export_threaded_library!();
        $crate::export_machine!(@ threaded $machine);
    };
    (store $machine:ty) => {
        $crate::export_machine!(@ store $machine);
    };
    (@ $kind:ident $machine:ty) => {
        const _: () = {
            #[unsafe(export_name = "raftsim_machine")]
            static RAFTSIM_MACHINE: $crate::machine::Impl = $crate::machine::$kind::<$machine>();
        };
    };
    ($machine:ty) => {
        $crate::export_machine!(@ plain $machine);
    };
}

// The values of `raftsim_machine`. Only the threaded ones may refer to the threaded runtime.

pub const fn plain<M: Machine + Default>() -> ffi::Impl {
    ffi::Impl { start: Some(start::<M, Plain>), ..common::<M, Plain>() }
}

pub const fn threaded<M: Machine + Default + Send>() -> ffi::Impl {
    ffi::Impl { start: Some(start::<M, Threaded>), ..common::<M, Threaded>() }
}

pub const fn store<M: Store>() -> ffi::Impl {
    ffi::Impl { open: Some(open::<M>), applied: Some(applied::<M>), ..common::<M, Plain>() }
}

pub const fn threaded_store<M: ThreadedStore>() -> ffi::Impl {
    ffi::Impl {
        open: Some(open_threaded::<M>),
        applied: Some(applied_threaded::<M>),
        ..common::<M, Threaded>()
    }
}

const fn common<M: Machine, R: Runtime>() -> ffi::Impl {
    ffi::Impl {
        version: ffi::VERSION,
        supports: bits!(M::SUPPORTS),
        name: 0,
        size: mem::size_of::<Slot<M>>(),
        start: None,
        stop: stop::<M, R>,
        apply: apply::<M, R>,
        query: 0,
        save: save::<M, R>,
        load: load::<M, R>,
        draw: 0,
        invariant: if M::INVARIANT.is_some() { Some(invariant::<M, R>) } else { None },
        describe: if M::DESCRIBE.is_some() { Some(describe::<M, R>) } else { None },
        draw_bytes: draw::<M, R>,
        query_bytes: query::<M, R>,
        open: None,
        applied: None,
    }
}

/// How a panic becomes a finding.
trait Runtime {
    fn run<T>(call: impl FnOnce() -> T) -> T;
}

struct Plain;
struct Threaded;

impl Runtime for Plain {
    fn run<T>(call: impl FnOnce() -> T) -> T {
        abort_on_panic(call)
    }
}

impl Runtime for Threaded {
    fn run<T>(call: impl FnOnce() -> T) -> T {
        panic::install_reporting_hook(); // Also for `draw`, which has a process of its own.
        call()
    }
}

struct Instance<M> {
    machine: Result<M, CString>, // raftsim borrows the reason of a failure until `stop`.
    directory: Option<Directory>,
}

/// Zeros are `None`.
type Slot<M> = Option<Box<Instance<M>>>;

/// Returns the result of `open`.
unsafe fn fill<M>(
    memory: *mut c_void,
    machine: Result<M, Box<dyn Error>>,
    directory: Option<Directory>,
) -> *const c_char {
    let slot = unsafe { &mut *memory.cast::<Slot<M>>() };
    let instance = slot.insert(Box::new(Instance { machine: machine.map_err(c_text), directory }));
    instance.machine.as_ref().err().map_or(ptr::null(), |reason| reason.as_ptr())
}

unsafe fn machine_at<'a, M>(memory: *mut c_void) -> &'a mut M {
    let slot = unsafe { &mut *memory.cast::<Slot<M>>() };
    slot.as_mut().and_then(|instance| instance.machine.as_mut().ok()).expect("a running machine")
}

/// Like `snprintf`, it returns the full size, so raftsim notices a result that is too long.
unsafe fn write(bytes: &[u8], to: *mut u8, max: usize) -> usize {
    unsafe { to.copy_from_nonoverlapping(bytes.as_ptr(), bytes.len().min(max)) };
    bytes.len()
}

unsafe extern "C" fn start<M: Default, R: Runtime>(memory: *mut c_void) {
    R::run(|| unsafe { fill(memory, Ok(M::default()), None) });
}

unsafe extern "C" fn open<M: Store>(memory: *mut c_void, host: *mut ffi::Host) -> *const c_char {
    let directory = unsafe { Directory::attach(host) };
    Plain::run(|| unsafe { fill(memory, M::open(directory.clone()), Some(directory)) })
}

unsafe extern "C" fn open_threaded<M: ThreadedStore>(
    memory: *mut c_void,
    _: *mut ffi::Host,
) -> *const c_char {
    Threaded::run(|| unsafe { fill(memory, M::open(), None) })
}

unsafe extern "C" fn applied<M: Store>(memory: *mut c_void) -> u64 {
    Plain::run(|| unsafe { machine_at::<M>(memory) }.applied())
}

unsafe extern "C" fn applied_threaded<M: ThreadedStore>(memory: *mut c_void) -> u64 {
    Threaded::run(|| unsafe { machine_at::<M>(memory) }.applied())
}

unsafe extern "C" fn stop<M, R: Runtime>(memory: *mut c_void) {
    if let Some(instance) = unsafe { &mut *memory.cast::<Slot<M>>() }.take() {
        let Instance { machine, directory } = *instance;
        R::run(|| drop(machine));
        directory.iter().for_each(Directory::detach);
    }
}

unsafe extern "C" fn apply<M: Machine, R: Runtime>(
    memory: *mut c_void,
    raw: *const ffi::Command,
    reply: *mut u8,
    max: usize,
) -> usize {
    let &ffi::Command { text, index, client, serial, size, time_us } = unsafe { &*raw };
    let (bytes, time) = (unsafe { slice(text, size) }, UNIX_EPOCH + Duration::from_micros(time_us));
    let command = Command { bytes, index, client, serial, time };
    R::run(|| unsafe { write(&machine_at::<M>(memory).apply(&command), reply, max) })
}

unsafe extern "C" fn query<M: Machine, R: Runtime>(
    memory: *mut c_void,
    query: *const u8,
    size: usize,
    reply: *mut u8,
    max: usize,
) -> usize {
    R::run(|| unsafe { write(&machine_at::<M>(memory).query(slice(query, size)), reply, max) })
}

unsafe extern "C" fn save<M: Machine, R: Runtime>(
    memory: *mut c_void,
    bytes: *mut u8,
    max: usize,
) -> usize {
    R::run(|| unsafe { write(&machine_at::<M>(memory).save(), bytes, max) })
}

unsafe extern "C" fn load<M: Machine, R: Runtime>(
    memory: *mut c_void,
    bytes: *const u8,
    size: usize,
) -> bool {
    R::run(|| unsafe { machine_at::<M>(memory).load(slice(bytes, size)) })
}

unsafe extern "C" fn draw<M: Machine, R: Runtime>(
    dice: *mut ffi::Dice,
    is_query: bool,
    bytes: *mut u8,
    max: usize,
) -> usize {
    R::run(|| unsafe { write(&M::draw(&mut Random(dice, PhantomData), is_query), bytes, max) })
}

unsafe extern "C" fn invariant<M: Machine, R: Runtime>(
    memory: *mut c_void,
    text: *mut u8,
    max: usize,
) -> usize {
    match R::run(|| M::INVARIANT?(unsafe { machine_at::<M>(memory) })) {
        None => 0,
        Some(violation) => {
            // The size 0 would hide the violation.
            let violation = if violation.is_empty() { "no description" } else { &violation };
            unsafe { write(violation.as_bytes(), text, max) }.min(max)
        }
    }
}

unsafe extern "C" fn describe<M: Machine, R: Runtime>(
    memory: *mut c_void,
    text: *mut u8,
    max: usize,
) -> usize {
    let line = R::run(|| Some(M::DESCRIBE?(unsafe { machine_at::<M>(memory) })));
    unsafe { write(line.unwrap_or_default().as_bytes(), text, max) }
}
