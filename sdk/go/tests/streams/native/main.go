// Native runs package cases on TCP connections within this process.
package main

import (
	"context"
	"net"

	"streams/cases"
)

func main() {
	cases.Run(
		func(address string) (net.Listener, error) { return net.Listen("tcp", address) },
		func(ctx context.Context, address string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		})
}
