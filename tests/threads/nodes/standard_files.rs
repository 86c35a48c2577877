//! Prints the results of `std::fs`, which must be the same on the real kernel and in the simulator.
use std::fs::{self, File, OpenOptions};
use std::io::{BufWriter, Read, Result, Seek, SeekFrom, Write};
use std::os::unix::fs::{FileExt, MetadataExt};

fn run() -> Result<()> {
    fs::create_dir_all("data/raft/log")?;
    let mut writer = BufWriter::new(File::create("data/raft/log/1.tmp")?);
    writeln!(writer, "term {}", 7)?;
    writer.into_inner()?.sync_all()?;
    fs::rename("data/raft/log/1.tmp", "data/raft/log/1")?;
    File::open("data/raft/log")?.sync_all()?;

    let mut file = OpenOptions::new()
        .read(true)
        .write(true)
        .open("data/raft/log/1")?;
    file.write_all_at(b"TERM", 0)?;
    file.set_len(9)?;
    file.sync_data()?;
    file.try_clone()?.seek(SeekFrom::Start(2))?;
    let mut text = String::new();
    file.read_to_string(&mut text)?;
    println!("{text:?} {}", fs::copy("data/raft/log/1", "data/copy")?);

    fs::hard_link("data/copy", "data/link")?;
    let metadata = fs::metadata("data/link")?;
    println!("{} {}", metadata.nlink(), metadata.len());
    let mut entries = Vec::new();
    for entry in fs::read_dir("data")? {
        let entry = entry?;
        entries.push((entry.file_name(), entry.metadata()?.is_dir()));
    }
    entries.sort();
    println!("{entries:?} {:?}", fs::read("data/link")?);
    println!("{}", fs::canonicalize("data/raft/..")?.ends_with("data"));
    println!("{:?}", fs::remove_dir("data"));
    fs::remove_dir_all("data")?;
    println!("{:?}", File::open("data/copy").map(drop));
    Ok(())
}

#[unsafe(no_mangle)]
pub extern "C" fn exercise() {
    run().unwrap();
}
