//! Three registers, as each kind of state machine. The test appends the line that exports one. The
//! variable `BUG` selects a mistake.
use raftsim::machine::{Command, Machine, Random, Store, Support, ThreadedStore};
use raftsim::{Directory, Open, RecordLog};
use std::error::Error;
use std::io::{self, Write};
use std::time::UNIX_EPOCH;
use std::{env, fs, thread};

fn has_bug(name: &str) -> bool {
    env::var("BUG").ok().as_deref() == Some(name)
}

/// Saves each state. `()` keeps nothing.
pub trait Disk: 'static {
    const SUPPORTS: &'static [Support] = &[Support::Durable, Support::ExtendedFiles];
    fn save(&mut self, state: &[u8]) -> io::Result<()>;
}

#[derive(Default)]
pub struct Registers<D = ()> {
    index: u64,
    values: [u8; 3],
    disk: D,
}

impl<D> Registers<D> {
    fn decode(&mut self, state: &[u8]) {
        self.index = u64::from_le_bytes(state[..8].try_into().unwrap());
        self.values.copy_from_slice(&state[8..]);
    }
}

impl<D: Disk> Machine for Registers<D> {
    const SUPPORTS: &'static [Support] = D::SUPPORTS;
    const INVARIANT: Option<fn(&Self) -> Option<String>> =
        Some(|m| (has_bug("invariant") && m.index > 3).then(|| "the registers are worn".into()));
    const DESCRIBE: Option<fn(&Self) -> String> = Some(|m| format!("registers {:?}", m.values));

    /// A command is a register and a value, both of which may be NUL. Its reply is the old value.
    fn apply(&mut self, command: &Command) -> Vec<u8> {
        assert!(!has_bug("panic"), "register {} is stuck", command.bytes[0]);
        assert!(command.index > self.index && command.time > UNIX_EPOCH);
        let old = std::mem::replace(&mut self.values[command.bytes[0] as usize], command.bytes[1]);
        self.index = command.index;
        if has_bug("clock") {
            self.values[2] = UNIX_EPOCH.elapsed().unwrap().as_secs() as u8;
        }
        let state = self.save();
        self.disk.save(&state).unwrap();
        vec![old; if has_bug("reply") { 5000 } else { 1 }]
    }

    fn query(&self, query: &[u8]) -> Vec<u8> {
        vec![self.values[query[0] as usize]]
    }

    fn save(&self) -> Vec<u8> {
        [&self.index.to_le_bytes()[..], &self.values].concat()
    }

    fn load(&mut self, snapshot: &[u8]) -> bool {
        if snapshot.len() != 11 {
            return false;
        }
        self.decode(snapshot);
        if has_bug("load") {
            self.values[0] = 0;
        }
        self.disk.save(snapshot).is_ok()
    }

    fn draw(random: &mut Random, is_query: bool) -> Vec<u8> {
        let register = random.below(3) as u8;
        if is_query {
            return vec![register];
        }
        let earlier = random.earlier(0).map_or(0, |last| {
            assert_eq!((last.command.len(), last.reply.len()), (2, 1));
            last.reply[0]
        });
        vec![register, earlier.wrapping_add(random.below(50) as u8)]
    }
}

impl Disk for () {
    const SUPPORTS: &'static [Support] = &[];

    fn save(&mut self, _: &[u8]) -> io::Result<()> {
        Ok(())
    }
}

// ---- a store ----

impl Disk for RecordLog {
    fn save(&mut self, state: &[u8]) -> io::Result<()> {
        self.append(state)?;
        match has_bug("sync") {
            true => Ok(()),
            false if state[0] & 7 == 0 => self.rewrite([state]),
            false => self.sync(),
        }
    }
}

impl Store for Registers<RecordLog> {
    fn open(directory: Directory) -> Result<Self, Box<dyn Error>> {
        if has_bug("open") {
            directory.open("missing", &[])?;
        }
        let (disk, states) = RecordLog::open_in(&directory, "log")?;
        let file = directory.open("log", &[Open::Append])?;
        assert_eq!(file.stat()?, directory.stat("log")?);
        assert!(file.sync_async(1).is_err() && directory.list(".")?.contains(&"log".into()));
        let mut registers = Self { index: 0, values: [0; 3], disk };
        states.iter().for_each(|state| registers.decode(state));
        Ok(registers)
    }

    fn applied(&self) -> u64 {
        self.index
    }
}

// ---- a store with threads and std::fs ----

pub struct StateFile;

impl Disk for StateFile {
    fn save(&mut self, state: &[u8]) -> io::Result<()> {
        let write = || {
            let mut file = fs::File::create("state.tmp")?;
            file.write_all(state)?;
            file.sync_all()?;
            fs::rename("state.tmp", "state")?;
            if !has_bug("sync") {
                fs::File::open(".")?.sync_all()?;
            }
            Ok(())
        };
        thread::scope(|scope| scope.spawn(write).join().unwrap())
    }
}

impl ThreadedStore for Registers<StateFile> {
    fn open() -> Result<Self, Box<dyn Error>> {
        let mut registers = Self { index: 0, values: [0; 3], disk: StateFile };
        fs::File::open(".")?.sync_all()?; // A killed process may have left an unsynced rename.
        if let Ok(state) = fs::read("state") {
            registers.decode(&state);
        }
        Ok(registers)
    }

    fn applied(&self) -> u64 {
        self.index
    }
}
