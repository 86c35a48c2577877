// Packets and records are MessagePack, with structs as arrays. go-msgpack would take a fifth of a campaign's
// time, so this file writes and reads the frequent types itself, with the same bytes. It uses reflection
// because the library's messages differ between its releases.

package main

import (
	"bytes"
	"encoding"
	"encoding/binary"
	"math"
	"reflect"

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
	kind    reflect.Kind // Invalid for a type that is left to go-msgpack, and Array for bytes.
	element *layout
	fields  []field
}

type field struct {
	*layout
	index []int
}

func layoutOf(t reflect.Type) *layout {
	if l := layouts[t]; l != nil {
		return l
	}
	l := &layout{kind: t.Kind()}
	switch layouts[t] = l; {
	case reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.BinaryMarshaler]()):
		l.kind = reflect.Invalid
	case l.kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		l.kind = reflect.Array
	case l.kind == reflect.Slice || l.kind == reflect.Pointer:
		l.element = layoutOf(t.Elem())
	case l.kind == reflect.Struct:
		for _, f := range reflect.VisibleFields(t) {
			if f.IsExported() && !(f.Anonymous && f.Type.Kind() == reflect.Struct) {
				l.fields = append(l.fields, field{layoutOf(f.Type), f.Index})
			}
		}
	case l.kind == reflect.Array:
		l.kind = reflect.Invalid
	}
	return l
}

// ---- writing ----

func encode(values ...any) []byte {
	buffer = buffer[:0]
	for _, value := range values {
		if v := reflect.ValueOf(value); v.IsValid() {
			layoutOf(v.Type()).write(v)
		} else {
			buffer = append(buffer, null)
		}
	}
	return bytes.Clone(buffer)
}

func (l *layout) write(v reflect.Value) {
	switch kind := l.kind; {
	case kind == reflect.Uint64 || kind == reflect.Uint8:
		writeNumber(v.Uint())
	case kind == reflect.Int && uint64(v.Int()) <= math.MaxInt8:
		buffer = append(buffer, byte(v.Int()))
	case kind == reflect.Bool && v.Bool():
		buffer = append(buffer, yes)
	case kind == reflect.Bool:
		buffer = append(buffer, no)
	case kind == reflect.String:
		writeLength(v.Len(), 32, shortText, text16)
		buffer = append(buffer, v.String()...)
	case (kind == reflect.Array || kind == reflect.Slice || kind == reflect.Pointer) && v.IsNil():
		buffer = append(buffer, null)
	case kind == reflect.Array:
		writeLength(v.Len(), 32, shortText, text16)
		buffer = append(buffer, v.Bytes()...)
	case kind == reflect.Slice:
		writeLength(v.Len(), 16, shortList, list16)
		for i := range v.Len() {
			l.element.write(v.Index(i))
		}
	case kind == reflect.Pointer:
		l.element.write(v.Elem())
	case kind == reflect.Struct:
		writeLength(len(l.fields), 16, shortList, list16)
		for _, f := range l.fields {
			f.write(v.FieldByIndex(f.index))
		}
	default:
		encoder.ResetBytes(&piece)
		encoder.MustEncode(v.Interface())
		buffer = append(buffer, piece...)
	}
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
		v := reflect.ValueOf(pointer).Elem()
		data = layoutOf(v.Type()).read(data, v)
	}
	return data
}

func decodeSlowly(data []byte, pointer any) []byte {
	decoder.ResetBytes(data)
	decoder.MustDecode(pointer)
	return data[decoder.NumBytesRead():]
}

func (l *layout) read(data []byte, v reflect.Value) []byte {
	switch kind, first := l.kind, data[0]; {
	case first == null:
		v.SetZero()
	case (kind == reflect.Uint64 || kind == reflect.Uint8) && first <= math.MaxInt8:
		v.SetUint(uint64(first))
	case kind == reflect.Uint64 || kind == reflect.Uint8:
		n, rest := readNumber(data[1:], 1<<(first-number8))
		v.SetUint(n)
		return rest
	case kind == reflect.Int && first <= math.MaxInt8:
		v.SetInt(int64(first))
	case kind == reflect.Bool:
		v.SetBool(first == yes)
	case kind == reflect.String:
		n, rest := readLength(data, shortText, text16)
		v.SetString(string(rest[:n]))
		return rest[n:]
	case kind == reflect.Array:
		n, rest := readLength(data, shortText, text16)
		v.SetBytes(rest[:n:n])
		return rest[n:]
	case kind == reflect.Slice:
		n, rest := readLength(data, shortList, list16)
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			rest = l.element.read(rest, v.Index(i))
		}
		return rest
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		return l.element.read(data, v.Elem())
	case kind == reflect.Struct:
		_, rest := readLength(data, shortList, list16)
		for _, f := range l.fields {
			rest = f.read(rest, v.FieldByIndex(f.index))
		}
		return rest
	default:
		return decodeSlowly(data, v.Addr().Interface())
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
