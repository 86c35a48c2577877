package kernel

import (
	"math/rand"
	"os"
	"strings"
	"syscall"
)

// findDevice returns the descriptor of the device with that path.
func findDevice(path string) (descriptor int64, exists bool) {
	switch path {
	case "dev/null", "dev/stdin":
		return null.descriptor(), true
	case "dev/zero":
		return zero.descriptor(), true
	case "dev/random", "dev/urandom":
		return random.descriptor(), true
	case "dev/stdout":
		return 1, true
	case "dev/stderr":
		return 2, true
	}
	return 0, false
}

func readDevice(k kind, data []byte) (int64, error) {
	switch k {
	case null:
		return 0, nil
	case zero:
		fillWithZeros(data)
		return int64(len(data)), nil
	case random:
		return readRandom(data), nil
	case log:
		return 0, notOwn
	}
	return 0, syscall.EISDIR
}

// readRandom relies on the overlay, with which math/rand follows from the node's seed.
func readRandom(data []byte) int64 {
	var bits uint64
	for i := range data {
		if i%8 == 0 {
			bits = rand.Uint64()
		}
		data[i] = byte(bits >> (i % 8 * 8))
	}
	return int64(len(data))
}

func fillWithZeros(data []byte) {
	for i := range data {
		data[i] = 0
	}
}

func (p caller) writeLog(data []byte) {
	const keptMax = 300
	if p.host != nil {
		if p.LastLog = append(p.LastLog[:0], data...); len(data) > keptMax {
			p.LastLog = p.LastLog[:keptMax]
		}
		p.host.Logf("%s", strings.TrimSuffix(string(data), "\n"))
	}
}

// findProcess knows only the caller, because a node is the only process of its machine.
func findProcess(id int) error {
	if id != os.Getpid() {
		return syscall.ESRCH
	}
	return nil
}
