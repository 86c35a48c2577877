package driver

import (
	"reflect"
	"strings"
	"testing"
)

// A save is cut at each byte, while it overwrites nothing, a shorter save or a longer one.
func TestOnlyACompleteSaveCounts(t *testing.T) {
	want := save{3, []byte("state"), []byte("snapshot")}
	data := want.encode()
	for _, old := range [][]byte{nil, save{1, []byte("x"), nil}.encode(), save{1, []byte(strings.Repeat("x", 40)), nil}.encode()} {
		for cut := 1; cut <= len(data); cut++ {
			file := append(data[:cut:cut], old[min(cut, len(old)):]...)
			got := decodeSave(file)
			if cut < len(data) && got.number != 0 || cut == len(data) && !reflect.DeepEqual(got, want) {
				t.Errorf("%d of %d bytes over %d give %v", cut, len(data), len(old), got)
			}
		}
	}
}
