package driver

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"

	"raftsim"
	"raftsimlab/course/tester"
	"raftsimlab/profile"
)

// openPersister returns the persister in the node's files.
//
// In the course a Save is atomic, and durable at once. Here the node declares that only processes crash,
// which can still cut a write short. Saves therefore alternate between two files, and the newer of the
// complete ones counts. Each is a single write, so that `crash before save nth 2` counts calls of Save.
func openPersister(host *raftsim.Host, rules profile.Rules) *tester.Persister {
	var files [2]*raftsim.File
	var last save
	for i := range files {
		file, data := openFile(host, fmt.Sprint("persister-", i))
		if found := decodeSave(data); found.number > last.number {
			last = found
		}
		files[i] = file
	}
	return tester.NewPersister(rules, last.state, last.snapshot, func(state, snapshot []byte) {
		if len(snapshot) == 0 && len(last.snapshot) > 0 {
			host.Logf("raftsim: Save gets no snapshot, and so erases the saved one") // A finding cites such a line.
		}
		last = save{last.number + 1, state, snapshot}
		_, err := files[last.number%2].WriteAt(last.encode(), 0)
		must(err)
	})
}

// openFile creates the file if it is missing, and returns it with its content.
func openFile(host *raftsim.Host, name string) (*raftsim.File, []byte) {
	file, err := host.Open(name, raftsim.Create)
	must(err)
	size, err := file.Size()
	must(err)
	data := make([]byte, size)
	_, err = file.ReadAt(data, 0)
	must(err)
	return file, data
}

// save holds the arguments of a call of Save. The calls are numbered from 1.
type save struct {
	number          uint32
	state, snapshot []byte
}

// A save starts with four numbers: a checksum of all that follows, its number, and the two lengths.
const saveHeaderSize = 4 * 4

func (s save) encode() []byte {
	data := make([]byte, 4, saveHeaderSize+len(s.state)+len(s.snapshot))
	for _, field := range []uint32{s.number, uint32(len(s.state)), uint32(len(s.snapshot))} {
		data = binary.LittleEndian.AppendUint32(data, field)
	}
	data = append(append(data, s.state...), s.snapshot...)
	binary.LittleEndian.PutUint32(data, crc32.ChecksumIEEE(data[4:]))
	return data
}

// decodeSave returns the number 0 if the save is incomplete. The rest of a longer one may follow it.
func decodeSave(data []byte) save {
	if len(data) < saveHeaderSize {
		return save{}
	}
	field := func(nth int) uint32 { return binary.LittleEndian.Uint32(data[4*nth:]) }
	middle := saveHeaderSize + int(field(2))
	end := middle + int(field(3))
	if end > len(data) || crc32.ChecksumIEEE(data[4:end]) != field(0) {
		return save{}
	}
	return save{field(1), data[saveHeaderSize:middle], data[middle:end]}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
