package raftsim

import (
	"encoding/binary"
	"hash/crc32"
	"path"
)

// RecordLog is a file of records, of which a crash keeps a prefix. That prefix includes all records
// that were synced.
//
// A record is stored as its length, its checksum and its bytes. The checksum covers the length, so a
// run of zeros is not a record.
//
// A failed sync leaves its bytes readable, but no later sync makes them durable. All later appends
// and syncs therefore fail too, until the log is rewritten or opened again.
type RecordLog struct {
	host *Host
	file *File
	path string
	end  int64
	err  error // Why no further record can become durable.
}

const recordHeaderSize = 8

// OpenRecordLog opens or creates a log, and returns its records. It cuts off a torn tail. It also
// syncs, because after a process crash the file shows writes that a power loss could still undo.
//
// After a failed sync, the records must be written again. They go to a new file, because a power loss
// during a write in place could destroy those that are durable.
func OpenRecordLog(h *Host, path string) (*RecordLog, [][]byte, error) {
	file, err := h.Open(path, Create)
	if err != nil {
		return nil, nil, err
	}
	l := &RecordLog{host: h, file: file, path: path}
	records, err := l.recover()
	if err != nil {
		_ = l.Close() // The first error is the cause.
		return nil, nil, err
	}
	return l, records, nil
}

func (l *RecordLog) recover() ([][]byte, error) {
	size, err := l.file.Size()
	if err != nil {
		return nil, err
	}
	data := make([]byte, size)
	if _, err := l.file.ReadAt(data, 0); err != nil {
		return nil, err
	}
	records, tail := decodeRecords(data)
	l.end = size - int64(len(tail))
	if len(tail) > 0 {
		if err := l.file.Truncate(l.end); err != nil {
			return nil, err
		}
	}
	if err := l.Sync(); err != nil {
		return nil, err
	}
	if !l.host.AllSyncsSucceeded() {
		return records, l.Rewrite(records...)
	}
	return records, l.host.SyncDir(path.Dir(l.path))
}

// Append adds records, which are not durable until a sync.
func (l *RecordLog) Append(records ...[]byte) error {
	if l.err != nil {
		return l.err
	}
	count, err := l.file.WriteAt(encodeRecords(records), l.end)
	if err == nil {
		l.end += int64(count)
	} else if count > 0 && len(records) > 1 {
		l.err = err // Whole records may lie after the end, and would reappear behind later ones.
	}
	return err
}

// unlessFailed also fails if the sync of another goroutine fails while this one waits.
func (l *RecordLog) unlessFailed(sync func() error) error {
	if l.err == nil {
		if err := sync(); err != nil {
			l.err = err
		}
	}
	return l.err
}

// Sync is [File.Sync] for the log.
func (l *RecordLog) Sync() error { return l.unlessFailed(l.file.Sync) }

// SyncNode is [File.SyncNode] for the log.
func (l *RecordLog) SyncNode() error { return l.unlessFailed(l.file.SyncNode) }

// SyncAsync is [File.SyncAsync] for the log.
func (l *RecordLog) SyncAsync(token uint64) error {
	return l.unlessFailed(func() error { return l.file.SyncAsync(token) })
}

// Rewrite atomically replaces all records, and blocks until the new ones are durable. It uses a
// temporary file, whose path is that of the log followed by ".tmp".
func (l *RecordLog) Rewrite(records ...[]byte) error {
	file, err := l.host.Open(l.path+".tmp", Create|Truncate)
	if err != nil {
		return err
	}
	next := RecordLog{host: l.host, file: file, path: l.path}
	if err = next.Append(records...); err == nil {
		err = next.Sync()
	}
	if err == nil {
		err = l.host.Rename(file.path, l.path)
	}
	if err != nil {
		_ = file.Close() // The first error is the cause.
		return err
	}
	file.path = l.path
	old := l.file
	*l = next
	if err := old.Close(); err != nil {
		return err
	}
	return l.unlessFailed(func() error { return l.host.SyncDir(path.Dir(l.path)) })
}

// Close closes the file. It syncs nothing.
func (l *RecordLog) Close() error { return l.file.Close() }

func checksum(length, record []byte) uint32 {
	return crc32.Update(crc32.ChecksumIEEE(length), crc32.IEEETable, record)
}

func encodeRecords(records [][]byte) []byte {
	size := 0
	for _, record := range records {
		size += recordHeaderSize + len(record)
	}
	data := make([]byte, 0, size)
	for _, record := range records {
		data = binary.LittleEndian.AppendUint32(data, uint32(len(record)))
		data = binary.LittleEndian.AppendUint32(data, checksum(data[len(data)-4:], record))
		data = append(data, record...)
	}
	return data
}

// decodeRecords returns the valid records at the start of the data, and the bytes after them.
func decodeRecords(data []byte) (records [][]byte, tail []byte) {
	for len(data) >= recordHeaderSize {
		end := recordHeaderSize + int64(binary.LittleEndian.Uint32(data))
		if end > int64(len(data)) {
			break
		}
		record := data[recordHeaderSize:end:end]
		if binary.LittleEndian.Uint32(data[4:]) != checksum(data[:4], record) {
			break
		}
		records, data = append(records, record), data[end:]
	}
	return records, data
}
