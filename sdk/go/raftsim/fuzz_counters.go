//go:build raftsim_fuzz

package raftsim

// The compiler's -d=libfuzzer adds counters, and also a call of the runtime for each comparison. Their operands
// cannot guide the fuzzer, because its inputs never reach a node as data. Go's own hooks, of the tag libfuzzer, take a
// third of a step, so this file supplies empty ones, and registers the counters itself.

// void raftsim_register_counters(char *begin, char *end);
import "C"

import "unsafe"

// The linker puts these at the ends of the counters.
//
//go:linkname countersBegin runtime.__start___sancov_cntrs
//go:linkname countersEnd runtime.__stop___sancov_cntrs
var countersBegin, countersEnd [0]byte

func init() {
	C.raftsim_register_counters((*C.char)(unsafe.Pointer(&countersBegin)), (*C.char)(unsafe.Pointer(&countersEnd)))
}

//go:linkname ignoreCmp1 runtime.libfuzzerTraceCmp1
func ignoreCmp1(_, _ uint8, _ uint) {}

//go:linkname ignoreCmp2 runtime.libfuzzerTraceCmp2
func ignoreCmp2(_, _ uint16, _ uint) {}

//go:linkname ignoreCmp4 runtime.libfuzzerTraceCmp4
func ignoreCmp4(_, _ uint32, _ uint) {}

//go:linkname ignoreCmp8 runtime.libfuzzerTraceCmp8
func ignoreCmp8(_, _ uint64, _ uint) {}

//go:linkname ignoreConstCmp1 runtime.libfuzzerTraceConstCmp1
func ignoreConstCmp1(_, _ uint8, _ uint) {}

//go:linkname ignoreConstCmp2 runtime.libfuzzerTraceConstCmp2
func ignoreConstCmp2(_, _ uint16, _ uint) {}

//go:linkname ignoreConstCmp4 runtime.libfuzzerTraceConstCmp4
func ignoreConstCmp4(_, _ uint32, _ uint) {}

//go:linkname ignoreConstCmp8 runtime.libfuzzerTraceConstCmp8
func ignoreConstCmp8(_, _ uint64, _ uint) {}

//go:linkname ignoreStrCmp runtime.libfuzzerHookStrCmp
func ignoreStrCmp(_, _ string, _ uint) {}

//go:linkname ignoreEqualFold runtime.libfuzzerHookEqualFold
func ignoreEqualFold(_, _ string, _ uint) {}
