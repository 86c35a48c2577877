//! A node that makes every call, for sdk/tests/event_driver.c.
use raftsim::{Capability::*, Extension::*, Requirement::*, Role::*, Variation::*, *};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::{mem::size_of, os::unix::fs::FileExt, time::Duration};

raftsim::export!(Calls);

struct Calls(Host);

/// Logs numbers in the format in which constants.c prints those of host.h.
macro_rules! constants {
    ($($name:literal: $($value:expr),*;)*) => {
        [$($name.to_string(), $(($value as usize).to_string(),)*)*].join(" ")
    };
}

impl Node for Calls {
    const DECLARATION: Declaration = Declaration {
        level: 3,
        capabilities: &[Snapshots, RepeatedReads],
        requirements: &[FreshIds, NoPowerLoss],
        variations: &[MembersOnApply, Relays],
        command_max: 100,
        election_min: Duration::from_millis(1),
        election_max: Duration::from_millis(2),
        heartbeat: Duration::from_micros(3),
        election_quorum: &[0, 0, 0, 0, 3],
        commit_quorum: &[0, 0, 0, 0, 2],
    };
    const EXTENSIONS: &'static [Extension] =
        &[NextIndexes, TimerResets, Recovery, EqualPreVote, Disconnects, Shutdowns];
    const FIRST_INDEX: u64 = 1 << 52;

    fn start(host: Host, config: &Config) -> Self {
        assert!(!config.is_probe, "probe 7 fails");
        host.log(constants! {
            "capabilities": Snapshots, Membership, Reads, Transfers, Sessions, PreVote, CheckQuorum,
                RepeatedReads, PromptReplication, StrictNames, Garbage, FileErrors, FileCorruption,
                NextIndexes, TimerResets, Recovery, HungDisks, ExtendedFiles, EndsCommands,
                EndsReads, EndsTransfers, EndsChanges, Wipes, Disconnects, Shutdowns, LastingErrors,
                SlowReads, ReadIndexes, AtMostOnce;
            "requirements": OrderedLinks, FreshIds, TwoVoters, EqualOptions, NoPowerLoss, NoCrashes,
                EqualPreVote as u32 >> 24, AlwaysPreVote as u32 >> 24,
                (NoCreationCrash as u32).rotate_right(24), (SetupPhase as u32).rotate_right(24);
            "variations": MembersOnApply, Forwards, Relays, Tasks;
            "roles": Follower, PreCandidate, Candidate, Leader;
            "limits": NODE_MAX, BYTES_MAX;
            "sizes": size_of::<Status>(), size_of::<Entry>(), size_of::<Impl>();
        });
        host.log(format_args!("{config:?} at {:?}", host.now()));
        host.log(format_args!(
            "random {} {} {}",
            host.random(),
            host.random(),
            host.random_in(5..=5)
        ));
        Calls(host)
    }

    fn stacks(&self) -> String {
        "waits\0".into()
    }

    fn receive(&mut self, from: NodeId, packet: &[u8]) {
        self.0.send(from, packet, format_args!("echo\0 at {:?}", Host::current().unwrap().now()));
        if !packet.is_empty() {
            for promise in [
                Promise::Vote { term: 31, candidate: 32 },
                Promise::Append { term: 33, index: 34, index_term: 35 },
                Promise::PreVote { term: 36, candidate: 37 },
            ] {
                self.0.send_with_promise(1, b"p", "promise", Some(promise));
            }
        }
    }

    fn propose(&mut self, request: u64, command: &[u8]) {
        self.0.log(format_args!("{:?}", CommandHeader::parse(command)));
        self.0.apply(41, b"a");
        self.0.apply_with_verdict(42, b"b", Verdict::Duplicate);
        self.0.apply_with_verdict(43, b"c", Verdict::Expired);
        self.0.reply(request, Outcome::Ok);
        self.0.reply(request, Outcome::NoSession);
    }

    fn synced(&mut self, token: u64) {
        self.0.set_timer(token, Duration::from_nanos(44_001));
        self.0.cancel_timer(45);
    }

    fn compact(&mut self) {
        self.0.restore(46, &self.0.snapshot());
    }

    fn read(&mut self, request: u64) {
        self.0.reply(request, Outcome::ByLease);
    }

    fn open_session(&mut self, request: u64) {
        self.0.reply(request, Outcome::Session(47));
    }

    fn disconnected_from(&mut self, peer: NodeId) {
        self.0.log(format_args!("disconnected from {peer}"));
    }

    fn begin_shutdown(&mut self) {
        self.0.log("shuts down");
    }

    fn change(&mut self, request: u64, wanted: Members, is_joint: bool) {
        self.0.log(format_args!("{wanted:?} {is_joint}"));
        self.0.reply(request, Outcome::Unknown);
    }

    fn transfer(&mut self, request: u64, target: NodeId) {
        self.0.reply(request, Outcome::Refused { leader: target });
        self.0.panic("own kind", "own text");
        self.0.exit();
    }

    fn status(&self) -> Status {
        let mut match_index = [60; NODE_MAX + 1];
        match_index[NODE_MAX] = 61;
        Status {
            role: Leader,
            vote: 51,
            leader: 52,
            term: 53,
            commit: 54,
            base: 55,
            base_term: 56,
            last: 57,
            members: Members { voters: NodeSet(2), outgoing: NodeSet(4), learners: NodeSet(8) },
            transfer: 58,
            match_index,
        }
    }

    fn next_indexes(&self) -> [u64; NODE_MAX + 1] {
        let mut next = [62; NODE_MAX + 1];
        next[NODE_MAX] = 63;
        next
    }

    fn is_recovering(&self) -> bool {
        true
    }

    fn entry(&self, index: u64) -> Entry {
        let members = Members { voters: [1, 2].into_iter().collect(), ..Members::default() };
        Entry { term: index, command: 71, members }
    }

    fn timer(&mut self, timer: u64) {
        assert_eq!(self.0.wall(), std::time::UNIX_EPOCH + Duration::from_secs(7));
        match timer {
            0 => assert_eq!((0..).find(|_| self.0.now() >= Duration::from_millis(5)), Some(1002)),
            1 => files(&self.0).unwrap(),
            2 => record_log(&self.0).unwrap(),
            3 => out_of_bounds(timer),
            _ => self.0.exit(),
        }
    }
}

/// A crash must not let a destructor reach the disk.
impl Drop for Calls {
    fn drop(&mut self) {
        self.0.send(1, b"", "after stop");
        assert!(self.0.open("after-stop", &[Open::Create]).is_err());
    }
}

fn files(host: &Host) -> io::Result<()> {
    host.mkdir("d")?;
    let mut file = host.open("d/b", &[Open::Create, Open::Exclusive])?;
    file.lock()?;
    file.write_all(b"hello")?;
    file.seek(SeekFrom::Current(-4))?;
    file.write_all(b"a")?;
    file.truncate(4)?;
    file.allocate(5)?;
    host.open("d/b", &[Open::Append])?.write_all(b"!")?;
    file.sync()?;
    file.sync_async(81)?;
    let mut text = String::new();
    file.seek(SeekFrom::End(-6))?;
    file.read_to_string(&mut text)?;
    assert_eq!(text, "hall\0!");
    assert!(file.seek(SeekFrom::End(-7)).is_err());
    host.open("d/c", &[Open::Create, Open::Truncate])?;
    host.rename("d/c", "d/a")?;
    host.log(format_args!("{:?}", host.list("d")?));
    host.unlink("d/a")?;
    host.sync_directory("d")?;
    host.link("d/b", "d/e")?;
    host.sync_directory_async("d", 83)?;
    assert_eq!(host.stat("d/e")?, file.stat()?);
    host.log(format_args!("{:?}", file.stat()?));
    assert!(host.stat("d")?.is_directory);
    assert_eq!(host.open("d/a", &[]).unwrap_err().kind(), io::ErrorKind::NotFound);
    assert_eq!(host.open("nul\0", &[]).unwrap_err().kind(), io::ErrorKind::InvalidInput);
    Ok(())
}

fn record_log(host: &Host) -> io::Result<()> {
    let reopen = || RecordLog::open(host, "d/log");
    let (mut log, records) = reopen()?;
    assert!(records.is_empty());
    log.append(b"one")?;
    log.append(b"")?;
    log.append(b"three")?;
    log.sync_async(82)?;
    let file = host.open("d/log", &[])?;
    file.allocate(64)?;
    assert_eq!(reopen()?.1, [&b"one"[..], b"", b"three"], "zeros are no record");
    file.write_all_at(b"T", 27)?;
    assert_eq!(reopen()?.1, [&b"one"[..], b""], "the checksum covers the payload");
    file.truncate(18)?;
    let (mut log, records) = reopen()?;
    assert_eq!(records, [b"one"], "a header is torn");
    log.rewrite([b"x", b"y"])?;
    log.append(b"z")?;
    log.sync()?;
    assert_eq!(reopen()?.1, [b"x", b"y", b"z"]);
    Ok(())
}

#[inline(never)]
fn out_of_bounds(index: u64) {
    assert!(std::panic::catch_unwind(|| panic!("the node catches this one")).is_err());
    println!("{}", b"ab".to_vec()[index as usize]);
}
