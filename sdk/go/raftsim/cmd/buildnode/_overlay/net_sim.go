// The overlay adds this file to package net. It replaces the resolver and the network interfaces.

package net

import (
	"runtime"
	"syscall"
	"unsafe"
)

const simResolveCall = 10004 // See goroutines/socket_calls.go.

func simLookup(host string) ([]IPAddr, error) {
	if stringsEqualFold(host, "localhost") || stringsEqualFold(host, "localhost.") { // An init function may ask for it.
		return []IPAddr{{IP: IPv4(127, 0, 0, 1)}}, nil
	}
	ip, _, errno := syscall.RawSyscall(simResolveCall, uintptr(unsafe.Pointer(unsafe.StringData(host))), uintptr(len(host)), 0)
	if errno != 0 {
		return nil, simNotFound(host)
	}
	return []IPAddr{{IP: IPv4(byte(ip>>24), byte(ip>>16), byte(ip>>8), byte(ip))}}, nil
}

func simLookupHost(host string) ([]string, error) {
	addresses, err := simLookup(host)
	if err != nil {
		return nil, err
	}
	return []string{addresses[0].String()}, nil
}

func simNotFound(name string) error { return newDNSError(errNoSuchHost, name, "") }

// simInterfaces returns the interface with that index, or all for 0.
func simInterfaces(index int) (list []Interface) {
	for _, i := range []Interface{
		{Index: 1, MTU: 65536, Name: "lo", Flags: FlagUp | FlagRunning | FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: FlagUp | FlagRunning | FlagBroadcast},
	} {
		if index == 0 || index == i.Index {
			list = append(list, i)
		}
	}
	return list
}

// simAddresses returns the addresses of that interface, or those of all for nil.
func simAddresses(i *Interface) (list []Addr) {
	if i == nil || i.Index == 1 {
		list = append(list, &IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)})
	}
	if own, err := simLookup(runtime.SimHostname()); err == nil && (i == nil || i.Index == 2) {
		list = append(list, &IPNet{IP: own[0].IP, Mask: CIDRMask(24, 32)})
	}
	return list
}
