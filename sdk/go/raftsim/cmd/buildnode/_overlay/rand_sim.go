// The overlay adds this file to math/rand and to math/rand/v2.

package rand

import "runtime"

// simSource replaces the source of a generator that is shared by all nodes and runs of a process,
// because it is global or was created by an init function.
type simSource struct{}

func (simSource) Uint64() uint64 { return runtime.SimRandom() }
func (simSource) Int63() int64   { return int64(runtime.SimRandom() >> 1) }
func (simSource) Seed(int64)     {}

func simOwnSource(source Source) Source {
	if runtime.SimIsInside() {
		return source
	}
	return simSource{}
}
