//! Reports a panic to the host. The stack is gone when the panic is caught, so a hook records the
//! location and the backtrace first. Nothing is reported if the node catches the panic itself.
use crate::Host;
use crate::host::c_text;
use std::any::Any;
use std::cell::Cell;
use std::os::raw::{c_char, c_uint};
use std::panic::{self, AssertUnwindSafe};
use std::sync::Once;

struct Site {
    file: String,
    line: u32,
    backtrace: String,
}

thread_local! {
    static LAST_SITE: Cell<Option<Site>> = const { Cell::new(None) };
    static IS_IN_MACHINE: Cell<bool> = const { Cell::new(false) };
}

pub fn install_hook(handles_file_errors: bool) {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let previous = panic::take_hook();
        panic::set_hook(Box::new(move |info| match info.location() {
            Some(at) if cfg!(panic = "unwind") && is_caught() => {
                let is_exit = handles_file_errors && is_over_file_error(info.payload_as_str());
                let backtrace = if is_exit { String::new() } else { backtrace() };
                let site = Site { file: at.file().into(), line: at.line(), backtrace };
                LAST_SITE.with(|last| last.set(Some(site)));
            }
            _ => previous(info),
        }));
    });
}

/// Such a panic is no finding, but only ends the node. The first backtrace of a process takes as long
/// as a dozen seeds. A traced run still gets one, in case the error was not injected.
fn is_over_file_error(message: Option<&str>) -> bool {
    let message = message.unwrap_or_default();
    Host::current().is_some_and(|host| !host.is_tracing())
        && (message.contains("Input/output error") || message.contains("No space left on device"))
}

fn is_caught() -> bool {
    Host::current().is_some() || IS_IN_MACHINE.with(Cell::get)
}

/// With threads, any panic is reported at once, because it may end a thread that nobody joins.
/// It is inlined so that only a library that calls it needs the threaded runtime.
#[inline]
pub fn install_reporting_hook() {
    unsafe extern "C" {
        fn threaded_panic(kind: *const c_char, message: *const c_char) -> !;
    }
    panic::set_hook(Box::new(|info| {
        let site = info.location().map(|at| Site {
            file: at.file().into(),
            line: at.line(),
            backtrace: String::new(), // The runtime adds the stacks of all threads.
        });
        let (kind, text) = describe(info.payload(), site);
        let (kind, text) = (c_text(kind), c_text(text));
        // SAFETY: both are C strings.
        unsafe { threaded_panic(kind.as_ptr(), text.as_ptr()) }
    }));
}

/// Runs an event. Returns `None` if it has panicked.
pub fn catch<T>(host: &Host, event: impl FnOnce() -> T) -> Option<T> {
    let result = host.enter(|| panic::catch_unwind(AssertUnwindSafe(event)));
    let site = LAST_SITE.with(Cell::take);
    let report = |(kind, text): (String, String)| host.panic(&kind, text);
    result.map_err(|payload| report(describe(&*payload, site))).ok()
}

/// Runs a call of a state machine, which has no way to return a failure. A panic becomes a failed
/// assertion of the C library, whose text raftsim puts into the finding.
pub fn abort_on_panic<T>(call: impl FnOnce() -> T) -> T {
    type Text = *const c_char;
    unsafe extern "C" {
        fn __assert_fail(expression: Text, file: Text, line: c_uint, function: Text) -> !;
    }
    install_hook(false);
    IS_IN_MACHINE.with(|flag| flag.set(true));
    let result = panic::catch_unwind(AssertUnwindSafe(call));
    IS_IN_MACHINE.with(|flag| flag.set(false));
    result.unwrap_or_else(|payload| {
        let (file, line) =
            LAST_SITE.with(Cell::take).map(|at| (at.file, at.line)).unwrap_or_default();
        let (message, file) = (c_text(describe(&*payload, None).1), c_text(file));
        // SAFETY: all are C strings. raftsim leaves the values of a "panic" out of the signature.
        unsafe { __assert_fail(message.as_ptr(), file.as_ptr(), line, c_text("panic").as_ptr()) }
    })
}

/// Returns the kind and the text of the finding.
fn describe(payload: &dyn Any, site: Option<Site>) -> (String, String) {
    let message = payload.downcast_ref::<&str>().copied();
    let message = message.or_else(|| payload.downcast_ref::<String>().map(String::as_str));
    let message = message.unwrap_or("a panic without a message");
    // The first line of the text is the message, and `assert_eq!` has its values on further lines.
    let one_line = message.lines().map(str::trim).collect::<Vec<_>>().join("; ");
    match site {
        Some(Site { file, line, backtrace }) => {
            let name = file.rsplit('/').next().unwrap_or_default();
            let kind = format!("{name}: {}", fixed_part(message));
            (kind, format!("{one_line} ({file}:{line}){backtrace}"))
        }
        None => (fixed_part(message), one_line),
    }
}

/// Returns the first words of a message, up to one with a digit, which is probably a value.
fn fixed_part(message: &str) -> String {
    const WORDS_MAX: usize = 8;
    let words = message.lines().next().unwrap_or_default().split_whitespace().take(WORDS_MAX);
    let is_fixed = |word: &&str| !word.contains(|c: char| c.is_ascii_digit());
    words.take_while(is_fixed).collect::<Vec<_>>().join(" ")
}

/// Returns the frames from the panic up to the event, each on a line after a line break.
#[allow(unknown_lints, clippy::incompatible_msrv)]
fn backtrace() -> String {
    let mut frames: Vec<String> = Vec::new();
    for line in std::backtrace::Backtrace::force_capture().to_string().lines().map(str::trim) {
        match (line.strip_prefix("at "), frames.last_mut()) {
            (Some(place), _) if place.starts_with("/rustc/") => {} // The standard library.
            (Some(place), Some(frame)) => *frame = format!("{frame} ({place})"),
            _ => frames.push(line.split_once(": ").map_or(line, |(_, name)| name).into()),
        }
    }
    let is_event = |frame: &String| frame.contains("raftsim::export::");
    frames.truncate(frames.iter().position(is_event).unwrap_or(frames.len()));
    let marker = frames.iter().position(|frame| frame.contains("__rust_end_short_backtrace"));
    let is_runtime =
        |frame: &&String| frame.contains("rust_begin_unwind") || frame.contains("::panicking::");
    let frames = frames[marker.map_or(0, |at| at + 1)..].iter().skip_while(is_runtime);
    frames.fold(String::new(), |text, frame| text + "\n" + frame)
}
