//! The structs of `raftsim/machine.h`. `Stat` has its layout, too.
use crate::Stat;
use std::os::raw::{c_char, c_int, c_void};

pub const VERSION: u32 = 2;

type Text = *const c_char;

#[repr(C)]
pub struct Command {
    pub text: *const u8,
    pub index: u64,
    pub client: u32,
    pub serial: u64,
    pub size: usize,
    pub time_us: u64,
}

#[repr(C)]
pub struct Exchange {
    pub command: *const u8,
    pub reply: *const u8,
    pub command_size: usize,
    pub reply_size: usize,
}

#[repr(C)]
pub struct Dice {
    pub roll: unsafe extern "C" fn(*mut Dice, u32) -> u32,
    pub earlier: unsafe extern "C" fn(*mut Dice, u32, *mut Exchange) -> bool,
}

#[repr(C)]
pub struct Host {
    pub node: u32,
    pub open: unsafe extern "C" fn(*mut Host, Text, u32) -> c_int,
    pub close: unsafe extern "C" fn(*mut Host, c_int) -> c_int,
    pub pread: unsafe extern "C" fn(*mut Host, c_int, *mut u8, usize, u64) -> i64,
    pub pwrite: unsafe extern "C" fn(*mut Host, c_int, *const u8, usize, u64) -> i64,
    pub size: unsafe extern "C" fn(*mut Host, c_int) -> i64,
    pub truncate: unsafe extern "C" fn(*mut Host, c_int, u64) -> c_int,
    pub allocate: unsafe extern "C" fn(*mut Host, c_int, u64) -> c_int,
    pub sync: unsafe extern "C" fn(*mut Host, c_int) -> c_int,
    pub sync_directory: unsafe extern "C" fn(*mut Host, Text) -> c_int,
    pub rename: unsafe extern "C" fn(*mut Host, Text, Text) -> c_int,
    pub unlink: unsafe extern "C" fn(*mut Host, Text) -> c_int,
    pub mkdir: unsafe extern "C" fn(*mut Host, Text) -> c_int,
    pub list: unsafe extern "C" fn(*mut Host, Text, u32, *mut u8, usize) -> c_int,
    pub lock: unsafe extern "C" fn(*mut Host, c_int) -> c_int,
    pub stat: unsafe extern "C" fn(*mut Host, Text, *mut Stat) -> c_int,
    pub fstat: unsafe extern "C" fn(*mut Host, c_int, *mut Stat) -> c_int,
    pub link: unsafe extern "C" fn(*mut Host, Text, Text) -> c_int,
}

type Writer = unsafe extern "C" fn(*mut c_void, *mut u8, usize) -> usize;

/// The type of the symbol `raftsim_machine`. Its fields of the type `usize` other than `size` are
/// null pointers.
#[repr(C)]
pub struct Impl {
    pub(super) version: u32,
    pub(super) supports: u32,
    pub(super) name: usize,
    pub(super) size: usize,
    pub(super) start: Option<unsafe extern "C" fn(*mut c_void)>,
    pub(super) stop: unsafe extern "C" fn(*mut c_void),
    pub(super) apply: unsafe extern "C" fn(*mut c_void, *const Command, *mut u8, usize) -> usize,
    pub(super) query: usize,
    pub(super) save: Writer,
    pub(super) load: unsafe extern "C" fn(*mut c_void, *const u8, usize) -> bool,
    pub(super) draw: usize,
    pub(super) invariant: Option<Writer>,
    pub(super) describe: Option<Writer>,
    pub(super) draw_bytes: unsafe extern "C" fn(*mut Dice, bool, *mut u8, usize) -> usize,
    pub(super) query_bytes:
        unsafe extern "C" fn(*mut c_void, *const u8, usize, *mut u8, usize) -> usize,
    pub(super) open: Option<unsafe extern "C" fn(*mut c_void, *mut Host) -> Text>,
    pub(super) applied: Option<unsafe extern "C" fn(*mut c_void) -> u64>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Open;
    use crate::machine::{COMMAND_MAX, REPLY_MAX, SNAPSHOT_MAX, Support};
    use std::mem::{MaybeUninit, size_of};
    use std::ptr::addr_of;

    macro_rules! offsets {
        ($name:literal, $type:ty: $($field:ident)*) => {
            let value = MaybeUninit::<$type>::uninit();
            println!("assert(sizeof(struct machine_{}) == {});", $name, size_of::<$type>());
            $(
                // SAFETY: the field is not read.
                let field = unsafe { addr_of!((*value.as_ptr()).$field) };
                let offset = field as usize - value.as_ptr() as usize;
                println!("assert(offsetof(struct machine_{}, {}) == {offset});", $name, stringify!($field));
            )*
        };
    }

    /// The SDK's test compiles the output with the header.
    #[test]
    fn prints_layout() {
        offsets!("command", Command: text index client serial size time_us);
        offsets!("exchange", Exchange: command reply command_size reply_size);
        offsets!("dice", Dice: roll earlier);
        offsets!("stat", Stat: id size links is_directory);
        offsets!("host", Host: node open close pread pwrite size truncate allocate sync
            sync_directory rename unlink mkdir list lock stat fstat link);
        offsets!("impl", Impl: version supports name size start stop apply query save load draw
            invariant describe draw_bytes query_bytes open applied);
        for (name, value) in [
            ("VERSION", VERSION as usize),
            ("TEXT_MAX", COMMAND_MAX + 1),
            ("REPLY_MAX", REPLY_MAX),
            ("BYTES_MAX", SNAPSHOT_MAX),
            ("CREATE", Open::Create as usize),
            ("EXCLUSIVE", Open::Exclusive as usize),
            ("TRUNCATE", Open::Truncate as usize),
            ("APPEND", Open::Append as usize),
            ("HAS_RETRIES", Support::Retries as usize),
            ("IS_DURABLE", Support::Durable as usize),
            ("EXTENDED_FILES", Support::ExtendedFiles as usize),
            ("NO_CREATION_CRASH", Support::NoCreationCrash as usize),
            ("LARGE_SECTORS", Support::LargeSectors as usize),
        ] {
            println!("assert(MACHINE_{name} == {value});");
        }
    }
}
