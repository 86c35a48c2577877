//! The simulated files of a node or a store.
use crate::host::{Host, call};
use crate::machine;
use std::cell::Cell;
use std::ffi::{CString, OsStr};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::os::raw::c_int;
use std::os::unix::{ffi::OsStrExt, fs::FileExt};
use std::path::{Path, PathBuf};
use std::{ptr, rc::Rc};

/// An option of [`Host::open`]. Every file can be read and written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// Creates the file if it does not exist.
    Create = 1,
    /// With `Create`: fails if the file exists.
    Exclusive = 2,
    /// Empties the file.
    Truncate = 4,
    /// Every write goes to the end of the file.
    Append = 8,
}

/// A description of a file or a directory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(C)]
pub struct Stat {
    /// It is equal for all names of a file, also after restarts, and is reused once the file is gone.
    pub id: u64,
    /// The size in bytes, which is 0 for a directory.
    pub size: u64,
    /// The number of its names.
    pub links: u32,
    /// Whether it is a directory.
    pub is_directory: bool,
}

/// An open file, which is closed when it is dropped. Unsynced changes may be lost in a crash, and
/// [`Write::flush`] does not sync. [`FileExt`] has the calls `pread` and `pwrite`.
#[derive(Debug)]
pub struct File {
    directory: Directory,
    file: c_int,
    position: u64,
    is_appending: bool,
}

/// The files of a [`Store`](machine::Store). Clones share them. After a crash, all changes fail.
#[derive(Clone, Debug)]
pub struct Directory(Owner);

#[derive(Clone, Debug)]
enum Owner {
    Node(Host),
    Store(StoreHost),
}

#[derive(Clone, Debug)]
struct StoreHost(Rc<Cell<*mut machine::ffi::Host>>); // Null after the store has stopped.

impl StoreHost {
    fn raw(&self) -> Option<*mut machine::ffi::Host> {
        Some(self.0.get()).filter(|raw| !raw.is_null())
    }
}

/// The file calls of `host.h` and `machine.h` have the same names and arguments.
macro_rules! file_call {
    ($directory:expr, $($call:tt)*) => {
        match &$directory.0 {
            Owner::Node(host) => call!(host, $($call)*),
            Owner::Store(host) => call!(host, $($call)*),
        }
    };
}

fn checked(result: Option<impl Into<i64>>) -> io::Result<u64> {
    const EIO: i64 = 5;
    let result = result.map_or(-EIO, Into::into);
    result.try_into().map_err(|_| io::Error::from_raw_os_error(-result as i32))
}

fn c_path(path: impl AsRef<Path>) -> io::Result<CString> {
    Ok(CString::new(path.as_ref().as_os_str().as_bytes())?)
}

/// Paths are relative to the directory itself, which is `"."`.
impl Directory {
    /// # Safety
    /// `raw` stays valid until `detach`.
    pub(crate) unsafe fn attach(raw: *mut machine::ffi::Host) -> Self {
        Self(Owner::Store(StoreHost(Rc::new(Cell::new(raw)))))
    }

    pub(crate) fn detach(&self) {
        if let Owner::Store(host) = &self.0 {
            host.0.set(ptr::null_mut());
        }
    }

    /// The file calls of a store never fail by themselves.
    pub(crate) fn all_syncs_succeeded(&self) -> bool {
        match &self.0 {
            Owner::Node(host) => host.all_syncs_succeeded(),
            Owner::Store(_) => true,
        }
    }

    /// Opens a file.
    pub fn open(&self, path: impl AsRef<Path>, options: &[Open]) -> io::Result<File> {
        let path = c_path(path)?;
        let flags = options.iter().fold(0, |flags, &option| flags | option as u32);
        let file = checked(file_call!(self, open, path.as_ptr(), flags))? as c_int;
        let is_appending = options.contains(&Open::Append);
        Ok(File { directory: self.clone(), file, position: 0, is_appending })
    }

    /// Renames a file or directory atomically. That does not sync its contents.
    pub fn rename(&self, from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
        let (from, to) = (c_path(from)?, c_path(to)?);
        checked(file_call!(self, rename, from.as_ptr(), to.as_ptr())).map(drop)
    }

    /// Removes a file, or an empty directory.
    pub fn unlink(&self, path: impl AsRef<Path>) -> io::Result<()> {
        let path = c_path(path)?;
        checked(file_call!(self, unlink, path.as_ptr())).map(drop)
    }

    /// Creates a directory.
    pub fn mkdir(&self, path: impl AsRef<Path>) -> io::Result<()> {
        let path = c_path(path)?;
        checked(file_call!(self, mkdir, path.as_ptr())).map(drop)
    }

    /// Returns the sorted names in a directory.
    pub fn list(&self, path: impl AsRef<Path>) -> io::Result<Vec<PathBuf>> {
        let path = c_path(path)?;
        let mut names = Vec::new();
        let mut name = [0; 256]; // A path has at most 255 bytes.
        loop {
            let (nth, buffer) = (names.len() as u32, name.as_mut_ptr());
            match checked(file_call!(self, list, path.as_ptr(), nth, buffer, name.len()))? {
                0 => return Ok(names),
                length => names.push(OsStr::from_bytes(&name[..length as usize]).into()),
            }
        }
    }

    /// Makes the names in a directory durable. It blocks like [`File::sync`].
    pub fn sync_directory(&self, path: impl AsRef<Path>) -> io::Result<()> {
        let path = c_path(path)?;
        checked(file_call!(self, sync_directory, path.as_ptr())).map(drop)
    }

    /// Describes a file or a directory.
    pub fn stat(&self, path: impl AsRef<Path>) -> io::Result<Stat> {
        let (path, mut stat) = (c_path(path)?, Stat::default());
        checked(file_call!(self, stat, path.as_ptr(), &mut stat)).map(|_| stat)
    }

    /// Gives a file a further name, without a sync.
    pub fn link(&self, from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
        let (from, to) = (c_path(from)?, c_path(to)?);
        checked(file_call!(self, link, from.as_ptr(), to.as_ptr())).map(drop)
    }
}

/// Paths are relative to the node's own directory, which is `"."`.
impl Host {
    pub(crate) fn directory(&self) -> Directory {
        Directory(Owner::Node(self.clone()))
    }

    /// Opens a file.
    pub fn open(&self, path: impl AsRef<Path>, options: &[Open]) -> io::Result<File> {
        self.directory().open(path, options)
    }

    /// Renames a file or directory atomically. That does not sync its contents.
    pub fn rename(&self, from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
        self.directory().rename(from, to)
    }

    /// Removes a file, or an empty directory.
    pub fn unlink(&self, path: impl AsRef<Path>) -> io::Result<()> {
        self.directory().unlink(path)
    }

    /// Creates a directory.
    pub fn mkdir(&self, path: impl AsRef<Path>) -> io::Result<()> {
        self.directory().mkdir(path)
    }

    /// Returns the sorted names in a directory.
    pub fn list(&self, path: impl AsRef<Path>) -> io::Result<Vec<PathBuf>> {
        self.directory().list(path)
    }

    /// Returns whether no sync of this node has failed, also before its restarts. Otherwise its
    /// files may show bytes that no later sync makes durable, so recovery must write them again.
    pub fn all_syncs_succeeded(&self) -> bool {
        // SAFETY: the pointer is valid until `detach`.
        self.raw().is_some_and(|raw| unsafe { (*raw).all_syncs_succeeded })
    }

    /// Makes the names in a directory durable. It blocks like [`File::sync`].
    pub fn sync_directory(&self, path: impl AsRef<Path>) -> io::Result<()> {
        self.directory().sync_directory(path)
    }
}

impl Host {
    /// Describes a file or a directory.
    pub fn stat(&self, path: impl AsRef<Path>) -> io::Result<Stat> {
        self.directory().stat(path)
    }

    /// Gives a file a further name. That does not sync its contents.
    pub fn link(&self, from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
        self.directory().link(from, to)
    }

    /// Starts a sync of the names in a directory, like [`File::sync_async`].
    pub fn sync_directory_async(&self, path: impl AsRef<Path>, token: u64) -> io::Result<()> {
        let path = c_path(path)?;
        checked(call!(self, sync_directory_async, path.as_ptr(), token)).map(drop)
    }
}

impl File {
    /// Describes the file.
    pub fn stat(&self) -> io::Result<Stat> {
        let mut stat = Stat::default();
        checked(file_call!(self.directory, fstat, self.file, &mut stat)).map(|_| stat)
    }

    /// Returns the size in bytes.
    pub fn size(&self) -> io::Result<u64> {
        checked(file_call!(self.directory, size, self.file))
    }

    /// Sets the size.
    pub fn truncate(&self, size: u64) -> io::Result<()> {
        checked(file_call!(self.directory, truncate, self.file, size)).map(drop)
    }

    /// Extends the file with zeros, if it is shorter.
    pub fn allocate(&self, size: u64) -> io::Result<()> {
        checked(file_call!(self.directory, allocate, self.file, size)).map(drop)
    }

    /// Blocks in simulated time: later calls take effect, and events arrive, once the file and its
    /// name are durable.
    pub fn sync(&self) -> io::Result<()> {
        checked(file_call!(self.directory, sync, self.file)).map(drop)
    }

    /// Starts a sync, whose end is the event [`Node::synced`](crate::Node::synced) with this token.
    /// Syncs complete in the order of the calls. A store cannot use this.
    pub fn sync_async(&self, token: u64) -> io::Result<()> {
        match &self.directory.0 {
            Owner::Node(host) => checked(call!(host, sync_async, self.file, token)).map(drop),
            Owner::Store(_) => Err(io::ErrorKind::Unsupported.into()),
        }
    }

    /// Takes an exclusive lock, which lasts until the file is closed or the node crashes.
    pub fn lock(&self) -> io::Result<()> {
        checked(file_call!(self.directory, lock, self.file)).map(drop)
    }
}

impl FileExt for File {
    fn read_at(&self, bytes: &mut [u8], offset: u64) -> io::Result<usize> {
        let count =
            file_call!(self.directory, pread, self.file, bytes.as_mut_ptr(), bytes.len(), offset);
        Ok(checked(count)? as usize)
    }

    fn write_at(&self, bytes: &[u8], offset: u64) -> io::Result<usize> {
        let count =
            file_call!(self.directory, pwrite, self.file, bytes.as_ptr(), bytes.len(), offset);
        Ok(checked(count)? as usize)
    }
}

impl Read for File {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        let count = self.read_at(bytes, self.position)?;
        self.position += count as u64;
        Ok(count)
    }
}

impl Write for File {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.is_appending {
            self.position = self.size()?;
        }
        let count = self.write_at(bytes, self.position)?;
        self.position += count as u64;
        Ok(count)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for File {
    fn seek(&mut self, target: SeekFrom) -> io::Result<u64> {
        let (origin, offset) = match target {
            SeekFrom::Start(position) => (position, 0),
            SeekFrom::Current(offset) => (self.position, offset),
            SeekFrom::End(offset) => (self.size()?, offset),
        };
        let position = i128::from(origin) + i128::from(offset);
        self.position = position.try_into().map_err(|_| io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}

impl Drop for File {
    fn drop(&mut self) {
        file_call!(self.directory, close, self.file);
    }
}
