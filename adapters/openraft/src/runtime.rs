//! The library's `AsyncRuntime`, on the executor of the SDK. Tokio's channels need no runtime.
use openraft::{AsyncRuntime, OptionalSend};
use raftsim::task::{self, Elapsed, JoinHandle, Sleep, Timeout};
use rand::{SeedableRng, rngs::StdRng};
#[cfg(feature = "v0-9")]
use rand_0_8 as rand;
use std::{convert::Infallible, future::Future, panic::Location, time::Duration};
#[cfg(feature = "v0-9")]
use {openraft::async_runtime::TokioOneShotSender, tokio::sync::oneshot};

/// With this path, a checkout of the library brings its own crates for Tokio's channels.
#[cfg(feature = "v0-10")]
#[allow(deprecated)]
type Tokio = openraft::impls::TokioRuntime;

raftsim::instant!(pub Instant);

impl openraft::Instant for Instant {
    fn now() -> Self {
        Self(task::now())
    }
    // No duration can overflow the SDK's instants.
    #[cfg(feature = "v0-10")]
    fn checked_add(&self, duration: Duration) -> Option<Self> {
        Some(*self + duration)
    }
    #[cfg(feature = "v0-10")]
    fn checked_sub(&self, duration: Duration) -> Option<Self> {
        Some(*self - duration)
    }
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct Runtime;

impl AsyncRuntime for Runtime {
    type JoinError = Infallible; // A panic ends the run.
    type JoinHandle<T: OptionalSend + 'static> = JoinHandle<Result<T, Infallible>>;
    type Sleep = Sleep;
    type Instant = Instant;
    type TimeoutError = Elapsed;
    type Timeout<R, F: Future<Output = R> + OptionalSend> = Timeout<F>;
    type ThreadLocalRng = StdRng;

    fn spawn<F: Future<Output: 'static> + 'static>(future: F) -> Self::JoinHandle<F::Output> {
        task::spawn(async { Ok(future.await) })
    }
    fn sleep(duration: Duration) -> Sleep {
        task::sleep(duration)
    }
    #[track_caller]
    fn sleep_until(deadline: Instant) -> Sleep {
        // Version 0.10 gathers completed writes for a microsecond, which never passes in a scenario's manual mode.
        // Its other callers would spin if they woke early.
        let is_skipped = cfg!(feature = "v0-10")
            && Location::caller().file().ends_with("src/raft/mod.rs")
            && deadline.0 - task::now() <= Duration::from_micros(1);
        task::sleep_until(if is_skipped { task::now() } else { deadline.0 })
    }
    fn timeout<R, F: Future<Output = R>>(duration: Duration, future: F) -> Timeout<F> {
        task::timeout(duration, future)
    }
    fn timeout_at<R, F: Future<Output = R>>(deadline: Instant, future: F) -> Timeout<F> {
        task::timeout_at(deadline.0, future)
    }
    fn is_panic(_: &Infallible) -> bool {
        false
    }
    fn thread_rng() -> StdRng {
        StdRng::seed_from_u64(task::random("election timeout"))
    }

    cfg_select! {
        feature = "v0-10" => {
            type Mpsc = <Tokio as AsyncRuntime>::Mpsc;
            type Watch = <Tokio as AsyncRuntime>::Watch;
            type Oneshot = <Tokio as AsyncRuntime>::Oneshot;
            type Mutex<T: OptionalSend + 'static> = <Tokio as AsyncRuntime>::Mutex<T>;

            fn new(_: usize) -> Self {
                Self
            }
            fn block_on<F: Future<Output = T>, T>(&mut self, _: F) -> T {
                unreachable!("only the library's tests block")
            }
        }
        _ => {
            type OneshotSender<T: OptionalSend> = TokioOneShotSender<T>;
            type OneshotReceiver<T: OptionalSend> = oneshot::Receiver<T>;
            type OneshotReceiverError = oneshot::error::RecvError;

            fn oneshot<T>() -> (TokioOneShotSender<T>, oneshot::Receiver<T>) {
                let (sender, receiver) = oneshot::channel();
                (TokioOneShotSender(sender), receiver)
            }
        }
    }
}
