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
type RecordLog struct {
	host *Host
	file *File
	path string
	end  int64
}

const recordHeaderSize = 8

// OpenRecordLog opens or creates a log, and returns its records. It cuts off a torn tail. It also
// syncs, because after a process crash the file shows writes that a power loss could still undo.
func OpenRecordLog(h *Host, path string) (*RecordLog, [][]byte, error) {
	file, err := h.Open(path, Create)
	if err != nil {
		return nil, nil, err
	}
	l := &RecordLog{host: h, file: file, path: path}
	records, err := l.recover()
	if err != nil {
		_ = file.Close() // The first error is the cause.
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
	return records, l.host.SyncDir(path.Dir(l.path))
}

// Append adds records, which are not durable until a sync.
func (l *RecordLog) Append(records ...[]byte) error {
	count, err := l.file.WriteAt(encodeRecords(records), l.end)
	if err == nil {
		l.end += int64(count)
	}
	return err
}

// Sync is [File.Sync] for the log.
func (l *RecordLog) Sync() error { return l.file.Sync() }

// SyncNode is [File.SyncNode] for the log.
func (l *RecordLog) SyncNode() error { return l.file.SyncNode() }

// SyncAsync is [File.SyncAsync] for the log.
func (l *RecordLog) SyncAsync(token uint64) error { return l.file.SyncAsync(token) }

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
	return l.host.SyncDir(path.Dir(l.path))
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
