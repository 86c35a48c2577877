package raftsim

// This file has small functions for adapters, whose library cannot be changed.

import (
	"fmt"
	"reflect"
	"strconv"
)

// Must panics if there is an error. The signature of that finding names the caller.
func Must(err error) {
	if err != nil {
		panic(err)
	}
}

// Get is [Must] for a call that also returns a value.
func Get[T any](value T, err error) T {
	Must(err)
	return value
}

// Field returns the address of a field, which may be private, so that a node can report state for
// which its library has no getter. The root is a pointer to a struct, and the path leads through
// structs and pointers to them. Field panics if there is no such field of type T.
func Field[T any](root any, path ...string) *T {
	v := reflect.ValueOf(root)
	for _, name := range path {
		if v = reflect.Indirect(v); v.Kind() == reflect.Struct {
			v = v.FieldByName(name)
		} else {
			v = reflect.Value{}
		}
	}
	if wanted := reflect.TypeOf((*T)(nil)).Elem(); !v.CanAddr() {
		panic(fmt.Sprintf("%T has no field %v of type %v", root, path, wanted))
	} else if v.Type() != wanted {
		panic(fmt.Sprintf("the field %v of %T has the type %v, not %v", path, root, v.Type(), wanted))
	}
	return (*T)(v.Addr().UnsafePointer())
}

// ParseID returns the node that a library names by its id in decimal, or 0 for an empty name. It
// panics for any other name.
func ParseID[T ~string | ~[]byte](name T) ID {
	if len(name) == 1 && name[0]-'0' <= 9 { // A status often parses several, and this allocates nothing.
		return ID(name[0] - '0')
	}
	id, err := strconv.ParseUint("0"+string(name), 10, 64)
	if err != nil || id > NodeMax {
		panic(fmt.Sprintf("%q is not the id of a node", name))
	}
	return id
}

// Memoize returns a function that remembers recent results of decode, for an [EntryReporter] that would
// decode the same configuration after every event. All nodes and runs may share it, provided that decode
// depends only on the bytes, nobody changes a result, and decode has no point at which a task can stall.
func Memoize[T any](decode func([]byte) T) func([]byte) T {
	const resultsMax = 4096 // It bounds the memory of a long campaign.
	results := map[string]T{}
	return func(data []byte) T {
		result, isKnown := results[string(data)]
		if !isKnown {
			if len(results) == resultsMax {
				results = map[string]T{}
			}
			result = decode(data)
			results[string(data)] = result
		}
		return result
	}
}

// Label describes a message for a trace, as in "append Term=2 Entries=3". The message is a struct, or a
// pointer to one. The label has its exported numbers and flags and the lengths of its lists, unless they
// are zero; bytes are left out. Without a trace, the label is only the kind.
func (h *Host) Label(kind string, message any) string {
	if !h.isTracing {
		return kind
	}
	v := reflect.Indirect(reflect.ValueOf(message))
	if v.Kind() != reflect.Struct {
		return kind
	}
	label := kind
	for i := 0; i < v.NumField(); i++ {
		switch value, field := v.Field(i), v.Type().Field(i); {
		case !field.IsExported() || value.IsZero():
		case value.CanUint() || value.CanInt() || value.Kind() == reflect.Bool:
			label += fmt.Sprint(" ", field.Name, "=", value)
		case value.Kind() == reflect.Slice && field.Type.Elem().Kind() != reflect.Uint8 && value.Len() > 0:
			label += fmt.Sprint(" ", field.Name, "=", value.Len())
		}
	}
	return label
}
