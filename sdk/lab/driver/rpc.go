package driver

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// ---- encoding ----

// Arguments and replies go through gob, as in the course: unexported fields are lost, and a zero field
// does not overwrite the receiver's. A new gob stream for each packet would cost more than the rest of
// a step, so all nodes of the process share one, whose decoder learns each type when it is first sent.
// A packet thus holds only a value, and its size does not depend on earlier runs.
type stream struct {
	buffer  bytes.Buffer
	encoder *gob.Encoder
	decoder *gob.Decoder
}

var wire = newStream()

func newStream() *stream {
	s := &stream{}
	s.encoder, s.decoder = gob.NewEncoder(&s.buffer), gob.NewDecoder(&s.buffer)
	return s
}

// isOneMessage reports whether the length that starts a gob message covers all the data.
func isOneMessage(data []byte) bool {
	if data[0] < 0x80 {
		return int(data[0]) == len(data)-1
	}
	count, length := int(-data[0]), 0
	for _, b := range data[1 : 1+count] {
		length = length<<8 | int(b)
	}
	return length == len(data)-1-count
}

func encode(prefix []byte, value any) []byte {
	wire.buffer.Reset()
	err := wire.encoder.Encode(value)
	if err == nil && !isOneMessage(wire.buffer.Bytes()) {
		if err = wire.decoder.DecodeValue(reflect.New(reflect.TypeOf(value))); err == nil {
			err = wire.encoder.Encode(value)
		}
	}
	if err != nil {
		wire = newStream() // The encoder may have sent types that the decoder has not read.
		panic(fmt.Sprintf("cannot encode %T: %v", value, err))
	}
	return append(prefix, wire.buffer.Bytes()...)
}

func decode(data []byte, pointer any) {
	wire.buffer.Reset()
	wire.buffer.Write(data)
	if err := wire.decoder.Decode(pointer); err != nil {
		panic(fmt.Sprintf("cannot decode %T: %v", pointer, err))
	}
}

func encodeRequest(method string, args any) []byte { return encode([]byte(method+"\n"), args) }

// ---- handlers ----

// decodeRequest returns the name of the handler, and its first argument.
func (p *peer) decodeRequest(request []byte) (method string, args reflect.Value) {
	name, data, _ := bytes.Cut(request, []byte("\n"))
	method = string(name)
	args = reflect.New(p.handler(method).Type().In(1))
	decode(data, args.Interface())
	return method, args.Elem()
}

// serve runs a handler, and returns its reply.
func (p *peer) serve(method string, args reflect.Value) (reply any) {
	handler := p.handler(method)
	result := reflect.New(handler.Type().In(2).Elem())
	handler.Call([]reflect.Value{p.value, args, result})
	return result.Interface()
}

var handlers = map[string]reflect.Value{}

func (p *peer) handler(method string) reflect.Value {
	if handler, ok := handlers[method]; ok {
		return handler
	}
	service, name, _ := strings.Cut(method, ".")
	m, ok := p.value.Type().MethodByName(name)
	if !ok || service != reflect.Indirect(p.value).Type().Name() || m.Type.NumIn() != 3 || m.Type.NumOut() != 0 ||
		m.Type.In(2).Kind() != reflect.Pointer {
		panic(fmt.Sprintf("no RPC handler %s: expected an exported method with arguments, a pointer to a reply, and no result", method))
	}
	handlers[method] = m.Func
	return m.Func
}

// hasResult is true for a handler in the style of net/rpc, which only an edited labrpc accepts.
func (p *peer) hasResult(method string) bool {
	_, name, _ := strings.Cut(method, ".")
	m, ok := p.value.Type().MethodByName(name)
	return ok && m.Type.NumOut() > 0
}

// ---- labels ----

// packetType returns the word by which scenarios select the requests of an RPC.
func packetType(method string) string {
	name := strings.ToLower(method)
	switch {
	case strings.Contains(name, "prevote"):
		return "pre-vote"
	case strings.Contains(name, "vote"):
		return "vote"
	case strings.Contains(name, "snapshot"):
		return "snapshot"
	case strings.Contains(name, "append"), strings.Contains(name, "heartbeat"):
		return "append"
	}
	return "rpc"
}

// label returns a text such as "vote-reply RequestVote{Term:2 VoteGranted:true}".
func label(method, suffix string, value any) string {
	_, name, _ := strings.Cut(method, ".")
	return packetType(method) + suffix + " " + name + describe(reflect.ValueOf(value))
}

// describe shows the fields that gob transmits.
func describe(v reflect.Value) string {
	switch v.Kind() {
	case reflect.Invalid:
		return "nil"
	case reflect.Pointer, reflect.Interface:
		return describe(v.Elem())
	case reflect.Slice, reflect.Array, reflect.Map:
		return fmt.Sprintf("(len %d)", v.Len())
	case reflect.Struct:
		return "{" + strings.Join(describeFields(v), " ") + "}"
	}
	// A String method is the solution's code, which must not run only in traced runs.
	if number, ok := integer(v); ok {
		return fmt.Sprint(number)
	}
	if v.Kind() == reflect.String {
		return v.String()
	}
	return fmt.Sprint(v)
}

// describeFields puts the fields by which a receiver decides first, because a long label is cut at its end.
func describeFields(v reflect.Value) []string {
	var decisive, others []string
	for i := range v.NumField() {
		field := v.Type().Field(i)
		if !field.IsExported() {
			continue
		}
		text := field.Name + ":" + describe(v.Field(i))
		if isDecisive(field) {
			decisive = append(decisive, text)
		} else {
			others = append(others, text)
		}
	}
	return append(decisive, others...)
}

// isDecisive is true for the fields of figures 2 and 13, except the sender's number and a snapshot's bytes.
func isDecisive(field reflect.StructField) bool {
	name := strings.ToLower(field.Name)
	return field.Type.Kind() == reflect.Bool || slices.ContainsFunc([]string{"term", "index", "idx", "commit", "entries", "log"},
		func(part string) bool { return strings.Contains(name, part) })
}
