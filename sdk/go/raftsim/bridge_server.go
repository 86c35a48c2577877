package raftsim

// This file is the cgo layer for servers.

// #include "bridge.h"
import "C"

import (
	"unsafe"

	"raftsim/internal/serving"
)

var _ = map[bool]struct{}{false: {}, serving.Put == C.HOST_KV_PUT && serving.Get == C.HOST_KV_GET &&
	serving.Delete == C.HOST_KV_DELETE && serving.CompareAndSet == C.HOST_KV_COMPARE_AND_SET &&
	serving.LocalGet == C.HOST_KV_LOCAL_GET && serving.Watch == C.HOST_KV_WATCH && serving.Cancel == C.HOST_KV_CANCEL &&
	serving.Call == C.HOST_KV_CALL && serving.ValueMin == C.HOST_KV_VALUE_MIN && serving.ValueMax == C.HOST_KV_VALUE_MAX: {}}

func init() {
	serving.CallsOf = func(host any) serving.Calls { return host.(*Host).c }
}

func exportServer(d *serving.Declaration) {
	C.bridge_export_server(C.uint32_t(d.Types), C.uint32_t(d.ValueMax), C.bool(d.HasPropose), C.bool(d.HasLeader))
	for _, name := range d.Calls {
		bytes := append([]byte(name), 0)
		C.bridge_export_call((*C.char)(unsafe.Pointer(&bytes[0])))
	}
}

//export raftsimRequest
func raftsimRequest(handle C.uintptr_t, r *C.struct_host_kv_request) {
	request := serving.Request{
		ID: uint64(r.id), Type: serving.Type(r._type), Revision: uint64(r.revision),
		Key: C.GoString(r.key), Value: C.GoString(r.value), Expected: C.GoString(r.expected),
	}
	call(handle, func(n serving.Node) { n.HandleRequest(request) })
}

//export raftsimLeader
func raftsimLeader(handle C.uintptr_t, out *C.uint64_t) C.uint32_t {
	var leader, term uint64
	call(handle, func(n serving.Node) { leader, term = n.NamedLeader() })
	*out = C.uint64_t(term)
	return cID(leader)
}

func cOptional(s string) *C.char {
	if s == "" {
		return nil
	}
	return cString(s)
}

func cError(err error) *C.char {
	if err == nil {
		return nil
	}
	return cString(err.Error())
}

func (b bridge) ReplyResult(request uint64, r serving.Result) {
	outcome := OK
	if r.IsRefused {
		outcome = Refused
	} else if r.Err != nil {
		outcome = Unknown
	}
	C.host_send_result(b.effect(), C.uint64_t(request), cError(r.Err), cOptional(r.Value), C.struct_host_kv_result{
		outcome: uint32(outcome), leader: cID(r.Leader), value_size: C.size_t(len(r.Value)), is_mismatch: C.bool(r.IsMismatch),
		revision: C.uint64_t(r.Revision), store_revision: C.uint64_t(r.StoreRevision),
	})
}

func (b bridge) ReportEvent(request uint64, key, value string, revision uint64) {
	C.host_send_event(b.effect(), C.uint64_t(request), cOptional(key), cOptional(value), C.size_t(len(value)), C.uint64_t(revision))
}

func (b bridge) CountResult(operation string, err error) {
	C.host_count_result(b.c, cString(operation), cError(err))
}
