//! n1 keeps the commands in a record log, and passes them on to each peer with calls. It awaits those
//! to n3, and blocks for the others. The variable `BUG` selects a mistake.
use raftsim::threads::{self, Call, RecordLog, Reply, host};
use raftsim::{Config, Declaration, Extension, NodeId, Outcome};
use std::collections::BTreeSet;
use std::future::Future;
use std::sync::{Arc, Mutex, mpsc};
use std::task::{Context, Poll, Wake};
use std::time::{Duration, Instant};
use std::{env, io, thread};

const TIMEOUT: Duration = Duration::from_millis(70);

/// An executor that, unlike `Reply::wait`, has a new waker for each poll.
fn block_on<T>(future: impl Future<Output = T> + Send) -> T {
    struct Signal(mpsc::SyncSender<()>);
    impl Wake for Signal {
        fn wake(self: Arc<Self>) {
            // A poll may already have seen the result, and then nobody listens.
            let _ = self.0.send(());
        }
    }
    let mut future = Box::pin(future);
    let mut poll = || {
        let (sender, woken) = mpsc::sync_channel(1);
        let waker = Arc::new(Signal(sender)).into();
        (future.as_mut().poll(&mut Context::from_waker(&waker)), woken)
    };
    loop {
        match poll() {
            (Poll::Ready(result), _) => return result,
            (Poll::Pending, _outdated) => match poll() {
                (Poll::Ready(result), _) => return result,
                (Poll::Pending, woken) => woken.recv().expect("the last waker is used"),
            },
        }
    }
}

fn word(bytes: &[u8], nth: usize) -> u64 {
    u64::from_le_bytes(bytes[8 * nth..][..8].try_into().unwrap())
}

struct Primary {
    config: Config,
    disk: RecordLog,
    commands: Mutex<Vec<Vec<u8>>>, // Those that are applied.
    nonces: Mutex<BTreeSet<u64>>,  // Of the requests that were served.
}

impl Primary {
    fn apply(commands: &mut Vec<Vec<u8>>, command: &[u8]) {
        commands.push(command.to_vec());
        host().apply(commands.len() as u64, command);
    }

    /// A request is a nonce, an index and the command there, if any. The reply is that nonce, and the
    /// number of commands that the peer has.
    fn feed(&self, peer: NodeId) {
        let mut count = 0u64;
        loop {
            let command = self.commands.lock().unwrap().get(count as usize).cloned();
            if command.is_none() {
                thread::sleep(self.config.heartbeat);
            }
            let (nonce, began) = (host().random(), Instant::now());
            let header = [nonce.to_le_bytes(), count.to_le_bytes()].concat();
            let request = [header, command.unwrap_or_default()].concat();
            let reply: Reply = threads::call(peer, &request, "append", None, TIMEOUT);
            match if peer == 3 { block_on(reply) } else { reply.wait() } {
                Ok(reply) => {
                    assert_eq!(word(&reply, 0), nonce, "the reply of another call");
                    count = word(&reply, 1);
                }
                Err(error) => {
                    assert!(error.kind() != io::ErrorKind::TimedOut || began.elapsed() >= TIMEOUT);
                    host().log(format_args!("the call to n{peer} ends: {error}"));
                    thread::sleep(self.config.heartbeat);
                }
            }
        }
    }
}

impl threads::Node for Primary {
    const DECLARATION: Declaration = Declaration::level(0);
    const EXTENSIONS: &'static [Extension] = &[Extension::Disconnects];

    fn start(config: &Config) -> &'static Self {
        let (disk, records) = RecordLog::open("log").unwrap();
        let mut commands = Vec::new();
        records.iter().for_each(|command| Self::apply(&mut commands, command));
        let (config, commands) = (config.clone(), commands.into());
        let node: &Self =
            Box::leak(Box::new(Self { config, disk, commands, nonces: Mutex::default() }));
        for peer in (2..=node.config.node_count).filter(|_| node.config.id == 1) {
            thread::spawn(move || node.feed(peer));
        }
        node
    }

    fn serve_call(&self, call: Call) {
        let (nonce, count) = (word(&call.request, 0), word(&call.request, 1));
        assert!(self.nonces.lock().unwrap().insert(nonce), "the request is served twice");
        let mut commands = self.commands.lock().unwrap();
        if count == commands.len() as u64 && call.request.len() > 16 {
            Self::apply(&mut commands, &call.request[16..]);
        }
        let reply = [nonce.to_le_bytes(), (commands.len() as u64).to_le_bytes()].concat();
        thread::spawn(move || call.reply(&reply, "append-reply", None));
    }

    fn propose(&self, request: u64, command: &[u8]) {
        if self.config.id != 1 {
            return host().reply(request, Outcome::Refused { leader: 1 });
        }
        let mut commands = self.commands.lock().unwrap();
        self.disk.append(command).unwrap();
        if commands.len() == 2 {
            self.disk.rewrite(commands.iter().map(Vec::as_slice).chain([command])).unwrap();
        } else if env::var("BUG").ok().as_deref() != Some("sync") {
            self.disk.sync().unwrap();
        }
        Self::apply(&mut commands, command);
        host().reply(request, Outcome::Ok);
    }
}

raftsim::export_threaded!(Primary);
