//! The library's `AsyncRuntime`, on the executor of the SDK. Tokio's channels need no runtime.
use openraft::{AsyncRuntime, OptionalSend, async_runtime::TokioOneShotSender};
use raftsim::task::{self, Elapsed, JoinHandle, Sleep, Timeout};
use rand::{SeedableRng, rngs::StdRng};
use std::{convert::Infallible, future::Future, time::Duration};
use tokio::sync::oneshot::{self, Receiver, error::RecvError};

raftsim::instant!(pub Instant);

impl openraft::Instant for Instant {
    fn now() -> Self {
        Self(task::now())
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
    type OneshotSender<T: OptionalSend> = TokioOneShotSender<T>;
    type OneshotReceiver<T: OptionalSend> = Receiver<T>;
    type OneshotReceiverError = RecvError;

    fn spawn<F: Future<Output: 'static> + 'static>(future: F) -> Self::JoinHandle<F::Output> {
        task::spawn(async { Ok(future.await) })
    }
    fn sleep(duration: Duration) -> Sleep {
        task::sleep(duration)
    }
    fn sleep_until(deadline: Instant) -> Sleep {
        task::sleep_until(deadline.0)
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
    fn oneshot<T>() -> (TokioOneShotSender<T>, Receiver<T>) {
        let (sender, receiver) = oneshot::channel();
        (TokioOneShotSender(sender), receiver)
    }
}
