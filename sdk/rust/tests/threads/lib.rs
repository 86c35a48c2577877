//! The only voter of a cluster, with a writer thread, a channel, a static and `std::fs`. The variable
//! `BUG` selects a mistake.
use raftsim::threads::{self, host};
use raftsim::{CommandHeader, Config, Declaration, Entry, Extension, NodeId, NodeOption, Outcome};
use raftsim::{Role, Status};
use std::fs::{File, OpenOptions};
use std::io::{Read, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, mpsc};
use std::time::{Duration, Instant};
use std::{env, thread};

const COMMAND_SIZE: usize = 24;
const BASE: u64 = 1 << 40;

static HAS_STARTED: AtomicBool = AtomicBool::new(false);

fn has_bug(name: &str) -> bool {
    env::var("BUG").ok().as_deref() == Some(name)
}

fn id_of(command: &[u8]) -> u64 {
    CommandHeader::parse(command).unwrap().id
}

struct Solo {
    log: Mutex<Vec<u64>>, // The ids of the commands. It is locked during a sync.
    queue: Mutex<mpsc::Sender<Vec<u8>>>,
}

impl Solo {
    fn apply(log: &mut Vec<u64>, command: &[u8]) {
        log.push(id_of(command));
        host().apply(BASE + log.len() as u64, command);
    }

    fn write_all(&self, mut file: File, commands: mpsc::Receiver<Vec<u8>>) {
        for command in commands {
            let (began, pause) = (Instant::now(), Duration::from_micros(host().option("pause")));
            thread::sleep(pause);
            assert!(began.elapsed() >= pause && !has_bug("panic"), "the writer gives up");
            let mut log = self.log.lock().unwrap();
            file.write_all(&command).unwrap();
            if !has_bug("sync") {
                file.sync_data().unwrap();
            }
            Self::apply(&mut log, &command);
            host().reply(log[log.len() - 1], Outcome::Ok);
            threads::quiet(|| host().log(format_args!("wrote entry {}", log.len())));
        }
    }
}

impl threads::Node for Solo {
    const DECLARATION: Declaration =
        Declaration { command_max: COMMAND_SIZE as u32, ..Declaration::level(2) };
    const OPTIONS: &'static [NodeOption] = &[NodeOption { name: "pause", values: &[10, 100] }];
    const EXTENSIONS: &'static [Extension] = &[Extension::Disconnects, Extension::Shutdowns];
    const FIRST_INDEX: u64 = BASE + 1;
    const DEFERS_STATUS: bool = true;

    fn start(_: &Config) -> &'static Self {
        assert!(!HAS_STARTED.swap(true, Ordering::Relaxed), "each start has fresh statics");
        let mut file = OpenOptions::new().read(true).append(true).create(true).open("log").unwrap();
        let (mut bytes, mut log) = (Vec::new(), Vec::new());
        file.sync_all().unwrap(); // What survived a crash of the process may be unsynced.
        file.read_to_end(&mut bytes).unwrap();
        let whole = bytes.as_chunks::<COMMAND_SIZE>().0.iter().take_while(|c| id_of(*c) != 0);
        whole.for_each(|command| Self::apply(&mut log, command));
        file.set_len((log.len() * COMMAND_SIZE) as u64).unwrap();
        file.sync_all().unwrap();
        let (queue, commands) = mpsc::channel();
        let node: &Self = Box::leak(Box::new(Self { log: log.into(), queue: queue.into() }));
        thread::spawn(move || node.write_all(file, commands));
        node
    }

    fn receive(&self, _: NodeId, _: &[u8]) {}

    fn propose(&self, _: u64, command: &[u8]) {
        self.queue.lock().unwrap().send(command.to_vec()).unwrap();
    }

    fn disconnected_from(&self, peer: NodeId) {
        threads::quiet(|| host().log(format_args!("has lost n{peer}")));
    }

    fn begin_shutdown(&self) {
        let _is_synced = self.log.lock().unwrap();
        host().exit();
    }

    fn defers_status(&self) -> bool {
        !has_bug("status") && self.log.try_lock().is_err()
    }

    fn status(&self) -> Status {
        let last = BASE + self.log.lock().unwrap().len() as u64;
        let (role, base) = (Role::Leader, BASE);
        Status { role, term: 1, vote: 1, leader: 1, commit: last, base, last, ..Status::default() }
    }

    fn entry(&self, index: u64) -> Entry {
        Entry {
            term: 1,
            command: self.log.lock().unwrap()[(index - BASE) as usize - 1],
            ..Entry::default()
        }
    }
}

raftsim::export_threaded!(Solo);
