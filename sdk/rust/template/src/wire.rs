//! Messages and records as bytes: little-endian 64-bit numbers, and byte strings after their size.
//! The simulator corrupts no packet, and the record log has checksums, so bad input is a bug.

#[derive(Clone)]
pub struct LogEntry {
    pub term: u64,
    pub command: Vec<u8>, // Empty in a no-op.
}

/// The state machine after the entry `index`, whose term is `term`.
#[derive(Clone, Default)]
pub struct Snapshot {
    pub index: u64,
    pub term: u64,
    pub state: Vec<u8>,
}

/// A packet has the sender's term, and a message.
pub enum Message {
    Vote { last: u64, last_term: u64 },
    VoteReply { granted: bool },
    Append { prev: u64, prev_term: u64, commit: u64, entries: Vec<LogEntry> },
    Snapshot(Snapshot),
    // The logs match up to `index`. After a rejection, that is only a guess.
    AppendReply { accepted: bool, index: u64 },
}

pub enum Record {
    Vote { term: u64, vote: u32 },
    Entry { index: u64, entry: LogEntry }, // It replaces all entries from `index` on.
    Snapshot(Snapshot),
}

impl Message {
    pub fn encode(&self, term: u64) -> Vec<u8> {
        match self {
            Self::Vote { last, last_term } => numbers(&[term, 0, *last, *last_term]),
            Self::VoteReply { granted } => numbers(&[term, 1, u64::from(*granted)]),
            Self::Append { prev, prev_term, commit, entries } => {
                let head = numbers(&[term, 2, *prev, *prev_term, *commit, entries.len() as u64]);
                entries.iter().fold(head, with_entry)
            }
            Self::Snapshot(s) => with_bytes(numbers(&[term, 3, s.index, s.term]), &s.state),
            Self::AppendReply { accepted, index } => {
                numbers(&[term, 4, u64::from(*accepted), *index])
            }
        }
    }

    pub fn decode(packet: &[u8]) -> (u64, Self) {
        let mut r = Reader(packet);
        let term = r.number();
        let message = match r.number() {
            0 => Self::Vote { last: r.number(), last_term: r.number() },
            1 => Self::VoteReply { granted: r.number() != 0 },
            2 => Self::Append {
                prev: r.number(),
                prev_term: r.number(),
                commit: r.number(),
                entries: (0..r.number()).map(|_| r.entry()).collect(),
            },
            3 => Self::Snapshot(r.snapshot()),
            4 => Self::AppendReply { accepted: r.number() != 0, index: r.number() },
            kind => panic!("unknown message {kind}"),
        };
        (term, message)
    }
}

/// The label of a packet. Scenarios name a packet by its first word.
impl std::fmt::Display for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        match self {
            Self::Vote { last, last_term } => write!(f, "vote last {last_term}/{last}"),
            Self::VoteReply { granted: true } => write!(f, "vote-reply granted"),
            Self::VoteReply { granted: false } => write!(f, "vote-reply refused"),
            Self::Append { prev, prev_term, commit, entries } => {
                write!(f, "append {} prev {prev_term}/{prev} commit {commit}", entries.len())
            }
            Self::Snapshot(s) => write!(f, "snapshot {}/{}", s.term, s.index),
            Self::AppendReply { accepted: true, index } => write!(f, "append-reply ok {index}"),
            Self::AppendReply { index, .. } => write!(f, "append-reply rejected, try {index}"),
        }
    }
}

impl Record {
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Vote { term, vote } => numbers(&[0, *term, u64::from(*vote)]),
            Self::Entry { index, entry } => with_entry(numbers(&[1, *index]), entry),
            Self::Snapshot(s) => with_bytes(numbers(&[2, s.index, s.term]), &s.state),
        }
    }

    pub fn decode(record: &[u8]) -> Self {
        let mut r = Reader(record);
        match r.number() {
            0 => Self::Vote { term: r.number(), vote: r.number() as u32 },
            1 => Self::Entry { index: r.number(), entry: r.entry() },
            2 => Self::Snapshot(r.snapshot()),
            kind => panic!("unknown record {kind}"),
        }
    }
}

fn numbers(numbers: &[u64]) -> Vec<u8> {
    numbers.iter().map(|number| number.to_le_bytes()).collect::<Vec<_>>().concat()
}

fn with_bytes(mut out: Vec<u8>, bytes: &[u8]) -> Vec<u8> {
    out.extend_from_slice(&(bytes.len() as u64).to_le_bytes());
    out.extend_from_slice(bytes);
    out
}

fn with_entry(mut out: Vec<u8>, entry: &LogEntry) -> Vec<u8> {
    out.extend_from_slice(&entry.term.to_le_bytes());
    with_bytes(out, &entry.command)
}

struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn take(&mut self, size: usize) -> &[u8] {
        let (head, rest) = self.0.split_at(size);
        self.0 = rest;
        head
    }

    fn number(&mut self) -> u64 {
        u64::from_le_bytes(self.take(8).try_into().unwrap())
    }

    fn bytes(&mut self) -> Vec<u8> {
        let size = self.number();
        self.take(size as usize).to_vec()
    }

    fn entry(&mut self) -> LogEntry {
        LogEntry { term: self.number(), command: self.bytes() }
    }

    fn snapshot(&mut self) -> Snapshot {
        Snapshot { index: self.number(), term: self.number(), state: self.bytes() }
    }
}
