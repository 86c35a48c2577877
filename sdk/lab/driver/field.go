package driver

import (
	"reflect"
	"slices"
	"strings"

	"raftsimlab/profile"
)

// field is a place in the solution's struct, such as "commitIndex", "log.entries" or "log[0].Term".
type field struct {
	path  string
	steps []int // The position of a field in a struct, or firstElement. Pointers are followed.
	typ   reflect.Type
}

const firstElement = -1

// listFields returns the integers and the slices of structs that the type contains.
func listFields(root reflect.Type) []field {
	var fields []field
	var visit func(f field, ancestors []reflect.Type)
	visit = func(f field, ancestors []reflect.Type) {
		f.typ = pointee(f.typ)
		child := func(suffix string, step int, typ reflect.Type) {
			visit(field{f.path + suffix, append(slices.Clone(f.steps), step), typ}, append(ancestors, f.typ))
		}
		switch _, isInteger := integer(reflect.Zero(f.typ)); {
		case isInteger:
			fields = append(fields, f)
		case slices.Contains(ancestors, f.typ):
		case f.typ.Kind() == reflect.Slice && isOwnStruct(pointee(f.typ.Elem())):
			fields = append(fields, f)
			child("[0]", firstElement, f.typ.Elem())
		case f.typ.PkgPath() == "sync/atomic":
			if v, ok := f.typ.FieldByName("v"); ok {
				child("", v.Index[0], v.Type)
			}
		case isOwnStruct(f.typ):
			for i := range f.typ.NumField() {
				child("."+f.typ.Field(i).Name, i, f.typ.Field(i).Type)
			}
		}
	}
	visit(field{typ: root}, nil)
	for i := range fields {
		fields[i].path = strings.TrimPrefix(fields[i].path, ".")
	}
	return fields
}

func pointee(typ reflect.Type) reflect.Type {
	if typ.Kind() == reflect.Pointer {
		return typ.Elem()
	}
	return typ
}

// isOwnStruct excludes the library types that solutions commonly hold.
func isOwnStruct(typ reflect.Type) bool {
	foreign := []string{"sync", "time", "math/rand", "math/rand/v2", "log", "log/slog", "os", "raftsimlab/course/labrpc", "raftsimlab/course/tester"}
	return typ.Kind() == reflect.Struct && !slices.Contains(foreign, typ.PkgPath())
}

func findField(fields []field, path string) (field, bool) {
	for _, f := range fields {
		if f.path == path {
			return f, true
		}
	}
	return field{}, false
}

// value returns the field of this peer. It is invalid if the path has a nil pointer or an empty slice.
func (f field) value(root reflect.Value) reflect.Value {
	v := reflect.Indirect(root)
	for _, step := range f.steps {
		switch {
		case !v.IsValid() || step == firstElement && v.Len() == 0:
			return reflect.Value{}
		case step == firstElement:
			v = reflect.Indirect(v.Index(0))
		default:
			v = reflect.Indirect(v.Field(step))
		}
	}
	return v
}

// number returns an integer field, or -1 if there is none.
func (f field) number(root reflect.Value) int {
	if number, ok := integer(f.value(root)); ok {
		return number
	}
	return -1
}

// index returns an index or a term, for which some solutions start with -1 instead of 0.
func (f field) index(root reflect.Value) int { return max(f.number(root), 0) }

func integer(v reflect.Value) (int, bool) {
	switch {
	case v.CanInt():
		return int(v.Int()), true
	case v.CanUint():
		return int(v.Uint()), true
	}
	return 0, false
}

// ---- the log ----

// logView is the log of a peer at one moment.
type logView struct {
	profile.LogLayout
	slice reflect.Value
	base  int
	end   int // The value of the field End, if the layout has one.
}

func (l logView) placeholders() int { return l.Placeholders[min(l.base, 1)] }

func (l logView) last() int {
	if !l.slice.IsValid() {
		return l.base
	}
	count := l.slice.Len() - l.placeholders()
	if l.EndIsPosition {
		count = min(count, l.end-l.EndOffset+1-l.placeholders())
	} else if l.End != "" {
		count = min(count, l.end-l.EndOffset-l.base)
	}
	return l.base + max(count, 0)
}

// entry requires an index in base+1..last.
func (l logView) entry(index int) (term int, command uint64) {
	e := reflect.Indirect(l.slice.Index(index - l.base - 1 + l.placeholders()))
	if !e.IsValid() {
		return 0, 0
	}
	term, _ = integer(e.Field(l.Term))
	return max(term, 0), commandID(e.Field(l.Command))
}
