//! Reports a panic to the host. The stack is gone when the panic is caught, so a hook records the
//! location and the backtrace first. Nothing is reported if the node catches the panic itself.
use crate::Host;
use std::any::Any;
use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe};
use std::sync::Once;

struct Site {
    file: String,
    line: u32,
    backtrace: String,
}

thread_local! {
    static LAST_SITE: Cell<Option<Site>> = const { Cell::new(None) };
}

pub fn install_hook() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let previous = panic::take_hook();
        panic::set_hook(Box::new(move |info| match info.location() {
            Some(at) if cfg!(panic = "unwind") && Host::current().is_some() => {
                let site = Site { file: at.file().into(), line: at.line(), backtrace: backtrace() };
                LAST_SITE.with(|last| last.set(Some(site)));
            }
            _ => previous(info),
        }));
    });
}

/// With threads, any panic is reported at once, because it may end a thread that nobody joins.
pub fn install_reporting_hook(host: fn() -> Host) {
    panic::set_hook(Box::new(move |info| {
        let site = info.location().map(|at| Site {
            file: at.file().into(),
            line: at.line(),
            backtrace: String::new(), // The runtime adds the stacks of all threads.
        });
        report(&host(), info.payload(), site);
    }));
}

/// Runs an event. Returns `None` if it has panicked.
pub fn catch<T>(host: &Host, event: impl FnOnce() -> T) -> Option<T> {
    let result = host.enter(|| panic::catch_unwind(AssertUnwindSafe(event)));
    let site = LAST_SITE.with(Cell::take);
    result.map_err(|payload| report(host, &*payload, site)).ok()
}

fn report(host: &Host, payload: &dyn Any, site: Option<Site>) {
    let message = payload.downcast_ref::<&str>().copied();
    let message = message.or_else(|| payload.downcast_ref::<String>().map(String::as_str));
    let message = message.unwrap_or("a panic without a message");
    // The first line of the text is the message, and `assert_eq!` has its values on further lines.
    let one_line = message.lines().map(str::trim).collect::<Vec<_>>().join("; ");
    match site {
        Some(Site { file, line, backtrace }) => {
            let name = file.rsplit('/').next().unwrap_or_default();
            let kind = format!("{name}: {}", fixed_part(message));
            host.panic(&kind, format_args!("{one_line} ({file}:{line}){backtrace}"));
        }
        None => host.panic(&fixed_part(message), one_line),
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
#[cfg(has_backtrace)]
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

#[cfg(not(has_backtrace))]
fn backtrace() -> String {
    "\n(a backtrace needs Rust 1.65 or later)".into()
}
