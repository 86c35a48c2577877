// Packets and records are MessagePack, with structs as arrays. go-msgpack would take a fifth of a campaign's
// time, so this file writes and reads the frequent types itself, with the same bytes. It finds their fields
// by reflection, because the library's messages differ between its releases.

package main

import (
	"bytes"
	"encoding"
	"encoding/binary"
	"math"
	"reflect"
	"time"
	"unsafe"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// The first bytes of MessagePack's formats. That of 32 bits follows that of 16 bits.
const (
	shortList, shortText, null, no, yes = 0x90, 0xa0, 0xc0, 0xc2, 0xc3
	number8, text16, list16             = 0xcc, 0xda, 0xdc
)

// All goroutines can share these, because only one runs at a time.
var (
	handle           = &codec.MsgpackHandle{BasicHandle: codec.BasicHandle{EncodeOptions: codec.EncodeOptions{StructToArray: true}}}
	encoder, decoder = codec.NewEncoderBytes(new([]byte), handle), codec.NewDecoderBytes(nil, handle)
	buffer, piece    []byte
	layouts          = map[reflect.Type]*layout{}
)

// A layout is what the codec needs to know of a type, which reflection is slow to find.
type layout struct {
	typ     reflect.Type
	kind    reflect.Kind // Or one of the following.
	element *layout
	fields  []field
}

const (
	slowKind = reflect.UnsafePointer + 1 + iota // The type is left to go-msgpack.
	bytesKind
	timeKind
)

// Most times are a text of eight bytes: the nanoseconds, and then this many bits of seconds.
const secondBits = 34

type field struct {
	*layout
	offset uintptr
}

func layoutOf(t reflect.Type) *layout {
	if l := layouts[t]; l != nil {
		return l
	}
	l := &layout{typ: t, kind: t.Kind()}
	switch layouts[t] = l; {
	case t == reflect.TypeFor[time.Time]():
		l.kind = timeKind
	case reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.BinaryMarshaler]()):
		l.kind = slowKind
	case l.kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		l.kind = bytesKind
	case l.kind == reflect.Slice || l.kind == reflect.Pointer:
		l.element = layoutOf(t.Elem())
	case l.kind == reflect.Struct:
		l.addFields(t, 0)
	}
	return l
}

func (l *layout) addFields(t reflect.Type, offset uintptr) {
	for i := range t.NumField() {
		if f := t.Field(i); f.Anonymous && f.Type.Kind() == reflect.Struct {
			l.addFields(f.Type, offset+f.Offset)
		} else if f.IsExported() {
			l.fields = append(l.fields, field{layoutOf(f.Type), offset + f.Offset})
		}
	}
}

func (l *layout) at(p unsafe.Pointer) reflect.Value { return reflect.NewAt(l.typ, p).Elem() }

// item returns an element of the slice at p. All slices have the header of a []byte.
func (l *layout) item(p unsafe.Pointer, i int) unsafe.Pointer {
	return unsafe.Add(unsafe.Pointer(unsafe.SliceData(*(*[]byte)(p))), uintptr(i)*l.element.typ.Size())
}

// ---- writing ----

func encode(pointers ...any) []byte {
	buffer = buffer[:0]
	for _, pointer := range pointers {
		if v := reflect.ValueOf(pointer); v.IsValid() && !v.IsNil() {
			layoutOf(v.Type().Elem()).write(v.UnsafePointer())
		} else {
			buffer = append(buffer, null)
		}
	}
	return bytes.Clone(buffer)
}

func (l *layout) write(p unsafe.Pointer) {
	switch kind := l.kind; {
	case kind == reflect.Uint64:
		writeNumber(*(*uint64)(p))
	case kind == reflect.Uint8:
		writeNumber(uint64(*(*uint8)(p)))
	case kind == reflect.Int && *(*uint)(p) <= math.MaxInt8:
		buffer = append(buffer, byte(*(*int)(p)))
	case kind == reflect.Bool && *(*bool)(p):
		buffer = append(buffer, yes)
	case kind == reflect.Bool:
		buffer = append(buffer, no)
	case kind == reflect.String:
		writeText(*(*string)(p))
	case (kind == bytesKind || kind == reflect.Slice || kind == reflect.Pointer) && *(*unsafe.Pointer)(p) == nil:
		buffer = append(buffer, null)
	case kind == bytesKind:
		writeText(*(*[]byte)(p))
	case kind == reflect.Slice:
		n := len(*(*[]byte)(p))
		writeLength(n, 16, shortList, list16)
		for i := range n {
			l.element.write(l.item(p, i))
		}
	case kind == reflect.Pointer:
		l.element.write(*(*unsafe.Pointer)(p))
	case kind == reflect.Struct:
		writeLength(len(l.fields), 16, shortList, list16)
		for _, f := range l.fields {
			f.write(unsafe.Add(p, f.offset))
		}
	case kind == timeKind && (*time.Time)(p).Nanosecond() > 0 && (*time.Time)(p).Unix()>>secondBits == 0:
		t := (*time.Time)(p)
		buffer = binary.BigEndian.AppendUint64(append(buffer, shortText+8), uint64(t.Nanosecond())<<secondBits|uint64(t.Unix()))
	default:
		encoder.ResetBytes(&piece)
		encoder.MustEncode(l.at(p).Interface())
		buffer = append(buffer, piece...)
	}
}

func writeText[T string | []byte](text T) {
	writeLength(len(text), 32, shortText, text16)
	buffer = append(buffer, text...)
}

func writeNumber(n uint64) {
	switch {
	case n <= math.MaxInt8:
		buffer = append(buffer, byte(n))
	case n <= math.MaxUint8:
		buffer = append(buffer, number8, byte(n))
	case n <= math.MaxUint16:
		buffer = binary.BigEndian.AppendUint16(append(buffer, number8+1), uint16(n))
	case n <= math.MaxUint32:
		buffer = binary.BigEndian.AppendUint32(append(buffer, number8+2), uint32(n))
	default:
		buffer = binary.BigEndian.AppendUint64(append(buffer, number8+3), n)
	}
}

func writeLength(n, shortLimit int, short, long byte) {
	switch {
	case n < shortLimit:
		buffer = append(buffer, short+byte(n))
	case n <= math.MaxUint16:
		buffer = binary.BigEndian.AppendUint16(append(buffer, long), uint16(n))
	default:
		buffer = binary.BigEndian.AppendUint32(append(buffer, long+1), uint32(n))
	}
}

// ---- reading ----

func decode[T any](data []byte, value *T) *T {
	decodeAll(data, value)
	return value
}

// decodeAll reads what encode has written, and returns the rest. The results refer to the data.
func decodeAll(data []byte, pointers ...any) []byte {
	for _, pointer := range pointers {
		v := reflect.ValueOf(pointer)
		data = layoutOf(v.Type().Elem()).read(data, v.UnsafePointer())
	}
	return data
}

func decodeSlowly(data []byte, pointer any) []byte {
	decoder.ResetBytes(data)
	decoder.MustDecode(pointer)
	return data[decoder.NumBytesRead():]
}

func (l *layout) read(data []byte, p unsafe.Pointer) []byte {
	switch kind, first := l.kind, data[0]; {
	case first == null && (kind == bytesKind || kind == reflect.Slice):
		*(*[]byte)(p) = nil
	case first == null:
		l.at(p).SetZero()
	case kind == reflect.Uint64 && first <= math.MaxInt8:
		*(*uint64)(p) = uint64(first)
	case kind == reflect.Uint64:
		n, rest := readNumber(data[1:], 1<<(first-number8))
		*(*uint64)(p) = n
		return rest
	case kind == reflect.Uint8 && first <= math.MaxInt8:
		*(*uint8)(p) = first
	case kind == reflect.Int && first <= math.MaxInt8:
		*(*int)(p) = int(first)
	case kind == reflect.Bool:
		*(*bool)(p) = first == yes
	case kind == reflect.String:
		n, rest := readLength(data, shortText, text16)
		*(*string)(p) = string(rest[:n])
		return rest[n:]
	case kind == bytesKind:
		n, rest := readLength(data, shortText, text16)
		*(*[]byte)(p) = rest[:n:n]
		return rest[n:]
	case kind == reflect.Slice:
		n, rest := readLength(data, shortList, list16)
		l.at(p).Set(reflect.MakeSlice(l.typ, n, n))
		for i := range n {
			rest = l.element.read(rest, l.item(p, i))
		}
		return rest
	case kind == reflect.Pointer:
		*(*unsafe.Pointer)(p) = reflect.New(l.element.typ).UnsafePointer()
		return l.element.read(data, *(*unsafe.Pointer)(p))
	case kind == reflect.Struct:
		_, rest := readLength(data, shortList, list16)
		for _, f := range l.fields {
			rest = f.read(rest, unsafe.Add(p, f.offset))
		}
		return rest
	case kind == timeKind && first == shortText+8:
		n, rest := readNumber(data[1:], 8)
		*(*time.Time)(p) = time.Unix(int64(n%(1<<secondBits)), int64(n>>secondBits)).UTC()
		return rest
	default:
		return decodeSlowly(data, l.at(p).Addr().Interface())
	}
	return data[1:]
}

func readNumber(data []byte, size int) (n uint64, rest []byte) {
	for _, b := range data[:size] {
		n = n<<8 | uint64(b)
	}
	return n, data[size:]
}

func readLength(data []byte, short, long byte) (int, []byte) {
	if data[0] < long {
		return int(data[0] - short), data[1:]
	}
	n, rest := readNumber(data[1:], 2<<(data[0]-long))
	return int(n), rest
}
