package driver

import (
	"encoding/binary"

	"raftsim"
	"raftsimlab/course/tester"
)

// openPersister returns the persister in the node's file, which holds the snapshot and then the state,
// each after its length.
//
// In the course a Save is atomic, and durable at once. Here it is a single write, which is never torn,
// and the node declares that only processes crash.
func openPersister(host *raftsim.Host) *tester.Persister {
	file, err := host.Open("persister", raftsim.Create)
	must(err)
	size, err := file.Size()
	must(err)
	data := make([]byte, size)
	_, err = file.ReadAt(data, 0)
	must(err)
	snapshot, rest := cutBlock(data)
	state, _ := cutBlock(rest)
	return tester.NewPersister(state, snapshot, func(state, snapshot []byte, isNewSnapshot bool) {
		var data []byte
		offset := lengthSize + len(snapshot)
		if isNewSnapshot {
			data, offset = appendBlock(nil, snapshot), 0
		}
		_, err := file.WriteAt(appendBlock(data, state), int64(offset))
		must(err)
	})
}

const lengthSize = 4

func appendBlock(data, block []byte) []byte {
	return append(binary.LittleEndian.AppendUint32(data, uint32(len(block))), block...)
}

func cutBlock(data []byte) (block, rest []byte) {
	if len(data) == 0 {
		return nil, nil
	}
	end := lengthSize + binary.LittleEndian.Uint32(data)
	return data[lengthSize:end], data[end:]
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
