//! The record log for threads.
use super::host;
use std::io;
use std::path::Path;
use std::sync::{Mutex, MutexGuard};

/// A [`crate::RecordLog`] that threads share. A sync blocks the calling thread, and others only if
/// they use this log meanwhile.
#[derive(Debug)]
pub struct RecordLog(Mutex<Unshared>);

#[derive(Debug)]
struct Unshared(crate::RecordLog);

// SAFETY: any thread may call the host. The log's `Host` is its own and no clone leaves the log, so
// its reference count moves along.
unsafe impl Send for Unshared {}

impl RecordLog {
    /// See [`crate::RecordLog::open`].
    pub fn open(path: impl AsRef<Path>) -> io::Result<(Self, Vec<Vec<u8>>)> {
        let (log, records) = crate::RecordLog::open(&host(), path)?;
        Ok((Self(Mutex::new(Unshared(log))), records))
    }

    /// Writes a record, without a sync.
    pub fn append(&self, record: &[u8]) -> io::Result<()> {
        self.lock().0.append(record)
    }

    /// Makes all records durable.
    pub fn sync(&self) -> io::Result<()> {
        self.lock().0.sync()
    }

    /// See [`crate::RecordLog::rewrite`].
    pub fn rewrite(&self, records: impl IntoIterator<Item = impl AsRef<[u8]>>) -> io::Result<()> {
        self.lock().0.rewrite(records)
    }

    fn lock(&self) -> MutexGuard<'_, Unshared> {
        self.0.lock().expect("a panic ends the node")
    }
}
