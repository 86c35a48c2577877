//! The part of the SDK that the template uses. It only lists the effects of an event, in their order.
use sdk::{Config, Declaration, Entry, Extension, NodeId, Outcome, Status};
use std::fmt::Display;
use std::io;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex};
use std::time::Duration;

pub enum Effect {
    Call(Box<dyn FnOnce(sdk::Host) + Send>),
    SetTimer(Duration),
    Append(Vec<u8>),
    Sync,
    Rewrite(Vec<Vec<u8>>),
}

pub trait Node {
    #[allow(dead_code)] // The adapter has a declaration of its own.
    const DECLARATION: Declaration;
    #[allow(dead_code)]
    const EXTENSIONS: &'static [Extension];
    fn start(host: Host, config: &Config) -> Self;
    fn timer(&mut self, timer: u64);
    fn propose(&mut self, request: u64, command: &[u8]);
    fn receive(&mut self, from: NodeId, packet: &[u8]);
    fn compact(&mut self);
    fn status(&self) -> Status;
    fn entry(&self, index: u64) -> Entry;
}

macro_rules! define_start {
    ($node:ty) => {
        pub fn start(host: Host, config: &Config) -> impl Node {
            <$node>::start(host, config)
        }
    };
}
pub(crate) use define_start as export;

#[derive(Clone)]
pub struct Host {
    effects: Arc<Mutex<Vec<Effect>>>,
    recovered: Arc<Vec<Vec<u8>>>,
}

impl Host {
    pub fn new(recovered: Vec<Vec<u8>>) -> Self {
        Self { effects: Arc::default(), recovered: Arc::new(recovered) }
    }

    pub fn take(&self) -> Vec<Effect> {
        std::mem::take(&mut self.effects.lock().unwrap())
    }

    fn add(&self, effect: Effect) {
        self.effects.lock().unwrap().push(effect);
    }

    fn call(&self, call: impl FnOnce(sdk::Host) + Send + 'static) {
        self.add(Effect::Call(Box::new(call)));
    }

    pub fn set_timer(&self, _: u64, delay: Duration) {
        self.add(Effect::SetTimer(delay));
    }

    pub fn send(&self, to: NodeId, packet: &[u8], label: impl Display) {
        let (packet, label) = (packet.to_vec(), label.to_string());
        self.call(move |host| host.send(to, &packet, label));
    }

    pub fn apply(&self, index: u64, command: &[u8]) {
        let command = command.to_vec();
        self.call(move |host| host.apply(index, &command));
    }

    pub fn restore(&self, index: u64, state: &[u8]) {
        let state = state.to_vec();
        self.call(move |host| host.restore(index, &state));
    }

    pub fn reply(&self, request: u64, outcome: Outcome) {
        self.call(move |host| host.reply(request, outcome));
    }

    /// The effects of earlier events are complete, so the state machine is up to date.
    pub fn snapshot(&self) -> Vec<u8> {
        sdk::threads::host().snapshot()
    }

    pub fn random_duration(&self, range: RangeInclusive<Duration>) -> Duration {
        sdk::threads::host().random_duration(range)
    }
}

pub struct RecordLog(Host);

impl RecordLog {
    pub fn open(host: &Host, _: &str) -> io::Result<(Self, Vec<Vec<u8>>)> {
        Ok((Self(host.clone()), host.recovered.to_vec()))
    }

    pub fn append(&self, record: &[u8]) -> io::Result<()> {
        self.0.add(Effect::Append(record.to_vec()));
        Ok(())
    }

    pub fn sync(&self) -> io::Result<()> {
        self.0.add(Effect::Sync);
        Ok(())
    }

    pub fn rewrite(&self, records: impl Iterator<Item = Vec<u8>>) -> io::Result<()> {
        self.0.add(Effect::Rewrite(records.collect()));
        Ok(())
    }
}
