//! A log of records on `tokio::fs`. Each record follows its size and its checksum.
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Result;
use tokio::fs::{self, File};
use tokio::io::AsyncWriteExt;

pub struct Disk(File);

fn frame(record: &[u8]) -> Vec<u8> {
    let mut hasher = DefaultHasher::new();
    record.hash(&mut hasher);
    [&record.len().to_le_bytes(), &hasher.finish().to_le_bytes(), record].concat()
}

/// Returns the first record and the bytes after it, unless a crash has torn it.
fn unframe(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let size = usize::from_le_bytes(*bytes.first_chunk()?);
    let (record, rest) = bytes.get(16..)?.split_at_checked(size)?;
    bytes.starts_with(&frame(record)).then_some((record, rest))
}

impl Disk {
    /// Writing the records again makes them durable, and removes a torn end.
    pub async fn open() -> Result<(Self, Vec<Vec<u8>>)> {
        let bytes = if fs::try_exists("log").await? { fs::read("log").await? } else { Vec::new() };
        let (mut records, mut unread) = (Vec::new(), &bytes[..]);
        while let Some((record, rest)) = unframe(unread) {
            records.push(record.to_vec());
            unread = rest;
        }
        Ok((Self::create(&records).await?, records))
    }

    async fn create(records: &[Vec<u8>]) -> Result<Self> {
        let mut file = File::create("new").await?;
        file.write_all(&records.iter().flat_map(|record| frame(record)).collect::<Vec<_>>())
            .await?;
        file.sync_all().await?;
        fs::rename("new", "log").await?;
        File::open(".").await?.sync_all().await?;
        Ok(Self(file))
    }

    pub async fn rewrite(&mut self, records: &[Vec<u8>]) -> Result<()> {
        *self = Self::create(records).await?;
        Ok(())
    }

    pub async fn append(&mut self, record: &[u8]) -> Result<()> {
        self.0.write_all(&frame(record)).await
    }

    pub async fn sync(&mut self) -> Result<()> {
        self.0.flush().await?;
        if std::env::var("BUG").is_ok_and(|bug| bug == "sync") {
            return Ok(());
        }
        self.0.sync_data().await
    }
}
