//! Virtual time. All timers of an executor share one timer of the host.
use super::executor::{Executor, Shared, current};
use crate::Host;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fmt;
use std::future::Future;
use std::ops::{Add, AddAssign, Sub, SubAssign};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

/// A time on the node's clock. It may lie before the clock's start, so that a timeout can be
/// subtracted from it at any time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Instant {
    nanos: i128,
}

impl Add<Duration> for Instant {
    type Output = Self;

    fn add(self, duration: Duration) -> Self {
        Self { nanos: self.nanos + duration.as_nanos() as i128 }
    }
}

impl Sub<Duration> for Instant {
    type Output = Self;

    fn sub(self, duration: Duration) -> Self {
        Self { nanos: self.nanos - duration.as_nanos() as i128 }
    }
}

/// The result is zero if `earlier` is later.
impl Sub for Instant {
    type Output = Duration;

    fn sub(self, earlier: Self) -> Duration {
        Duration::from_nanos((self.nanos - earlier.nanos).clamp(0, u64::MAX.into()) as u64)
    }
}

impl AddAssign<Duration> for Instant {
    fn add_assign(&mut self, duration: Duration) {
        *self = *self + duration;
    }
}

impl SubAssign<Duration> for Instant {
    fn sub_assign(&mut self, duration: Duration) {
        *self = *self - duration;
    }
}

/// Defines a wrapper of [`task::Instant`](crate::task::Instant) with the same operators. A library's
/// trait for instants can be implemented only for a type of the adapter's own crate.
///
/// ```
/// raftsim::instant!(pub Instant);
/// let (start, second) = (Instant(Default::default()), std::time::Duration::from_secs(1));
/// assert_eq!(start - (start - second), second);
/// ```
#[macro_export]
macro_rules! instant {
    ($visibility:vis $name:ident) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $visibility struct $name(pub $crate::task::Instant);

        $crate::instant!(@operators $name, Add add, AddAssign add_assign, +);
        $crate::instant!(@operators $name, Sub sub, SubAssign sub_assign, -);

        impl ::std::ops::Sub for $name {
            type Output = ::std::time::Duration;

            fn sub(self, earlier: Self) -> Self::Output {
                self.0 - earlier.0
            }
        }
    };
    (@operators $name:ident, $Op:ident $op:ident, $Assign:ident $assign:ident, $sign:tt) => {
        impl ::std::ops::$Op<::std::time::Duration> for $name {
            type Output = Self;

            fn $op(self, duration: ::std::time::Duration) -> Self {
                Self(self.0 $sign duration)
            }
        }

        impl ::std::ops::$Assign<::std::time::Duration> for $name {
            fn $assign(&mut self, duration: ::std::time::Duration) {
                ::std::ops::$Assign::$assign(&mut self.0, duration);
            }
        }
    };
}

#[derive(Default)]
pub(super) struct Timers {
    now: Cell<Instant>,
    sleepers: RefCell<BTreeMap<(Instant, u64), Waker>>, // By deadline and number.
    count: Cell<u64>,
    armed: Cell<Option<Instant>>, // The deadline of the host's timer.
}

impl Timers {
    /// Sets the clock for an event, and wakes the tasks whose deadlines have come.
    pub fn advance(&self, clock: Duration) -> Instant {
        let now = Instant::default() + clock;
        self.now.set(now);
        let mut sleepers = self.sleepers.borrow_mut();
        while let Some(key) = sleepers.keys().next().copied().filter(|key| key.0 <= now) {
            sleepers.remove(&key).expect("the first key exists").wake();
        }
        now
    }

    /// Sets the host's timer to the first deadline, or to `other` if that is earlier.
    pub fn arm(&self, host: &Host, other: Option<Instant>) {
        let first = self.sleepers.borrow().keys().next().map(|key| key.0);
        let (next, now) = (first.into_iter().chain(other).min(), self.now.get());
        let is_unchanged = self.armed.replace(next) == next;
        match next {
            Some(at) if !is_unchanged || at <= now => host.set_timer(Executor::TIMER, at - now),
            None if !is_unchanged => host.cancel_timer(Executor::TIMER),
            _ => {}
        }
    }
}

/// Returns the node's clock, which stands still during an event.
pub fn now() -> Instant {
    current().timers.now.get()
}

/// Waits for a duration.
pub fn sleep(duration: Duration) -> Sleep {
    sleep_until(now() + duration)
}

/// Waits until a deadline.
pub fn sleep_until(deadline: Instant) -> Sleep {
    let shared = current();
    let number = shared.timers.count.replace(shared.timers.count.get() + 1);
    Sleep { shared, key: (deadline, number) }
}

/// The future of [`sleep`]. Dropping it cancels its timer.
#[must_use = "a future does nothing unless it is awaited"]
pub struct Sleep {
    shared: Rc<Shared>,
    key: (Instant, u64),
}

impl Future for Sleep {
    type Output = ();

    fn poll(self: Pin<&mut Self>, context: &mut Context) -> Poll<()> {
        if self.key.0 <= self.shared.timers.now.get() {
            return Poll::Ready(());
        }
        self.shared.timers.sleepers.borrow_mut().insert(self.key, context.waker().clone());
        Poll::Pending
    }
}

impl Drop for Sleep {
    fn drop(&mut self) {
        self.shared.timers.sleepers.borrow_mut().remove(&self.key);
    }
}

/// Waits for a future, but at most for a duration. If both are ready, the future wins.
pub fn timeout<F: Future>(duration: Duration, future: F) -> Timeout<F> {
    timeout_at(now() + duration, future)
}

/// [`timeout`] with a deadline.
pub fn timeout_at<F: Future>(deadline: Instant, future: F) -> Timeout<F> {
    Timeout { future: Box::pin(future), sleep: sleep_until(deadline) }
}

/// The future of [`timeout`].
#[must_use = "a future does nothing unless it is awaited"]
pub struct Timeout<F> {
    future: Pin<Box<F>>,
    sleep: Sleep,
}

impl<F: Future> Future for Timeout<F> {
    type Output = Result<F::Output, Elapsed>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context) -> Poll<Self::Output> {
        match self.future.as_mut().poll(context) {
            Poll::Ready(value) => Poll::Ready(Ok(value)),
            Poll::Pending => Pin::new(&mut self.sleep).poll(context).map(|()| Err(Elapsed)),
        }
    }
}

/// The error of [`timeout`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Elapsed;

impl fmt::Display for Elapsed {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("the deadline has passed")
    }
}

impl std::error::Error for Elapsed {}
