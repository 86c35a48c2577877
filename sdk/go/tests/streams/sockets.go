package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"sync"
	"time"
	"weak"

	"raftsim"
	"raftsim/goroutines"
	"streams/cases"
)

var (
	pool         = sync.Pool{New: func() any { return "a new object" }}
	sharedSocket net.Listener
	sharedQueue  chan int
	routeOnce    sync.Once
)

var private int

func init() {
	goroutines.Private(&private, func() int { return 10 })
	http.DefaultServeMux.Handle("/init", answer("init"))
}

func answer(text string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, text) }
}

// collect makes so much garbage that it causes collections.
func collect() {
	for range 20 {
		runtime.KeepAlive(make([]byte, 16<<20))
		time.Sleep(time.Millisecond)
	}
}

// shutdown has more connections than a small map holds, and prints the order in which a server closes them.
func shutdown(raftsim.ID) {
	for _, stop := range []func(*http.Server) error{
		(*http.Server).Close, func(s *http.Server) error { return s.Shutdown(context.Background()) },
	} {
		server := new(http.Server)
		go server.Serve(raftsim.Get(net.Listen("tcp", ":80")))
		var order []int
		for i := range 12 {
			conn := raftsim.Get(net.Dial("tcp", "localhost:80"))
			io.WriteString(conn, "GET / HTTP/1.1\r\nHost: n\r\n\r\n")
			go func() { io.ReadAll(conn); order = append(order, i) }()
		}
		time.Sleep(time.Second)
		raftsim.Must(stop(server))
		time.Sleep(time.Second)
		fmt.Println("closed:", order)
	}
}

// socketProbes run at the start of each of two nodes, in a goroutine.
var socketProbes = map[string]func(id raftsim.ID){
	"nettest": func(id raftsim.ID) {
		if id == 1 {
			cases.RunNettest()
		}
	},
	"addresses": addresses,
	"shutdown":  shutdown,
	"pool": func(id raftsim.ID) {
		fmt.Println("node", id, "gets", pool.Get())
		pool.Put(errors.New("its own"))
		fmt.Println("node", id, "then gets", pool.Get())
		pool.Put(errors.New("that of another node"))
	},
	"private": func(id raftsim.ID) {
		private += int(id)
		time.Sleep(time.Millisecond)
		fmt.Println("node", id, "has", private)
	},
	"weak": func(raftsim.ID) {
		pointer := weak.Make(new([64]byte))
		collect()
		fmt.Println("the target lives:", pointer.Value() != nil)
	},
	"finalizers": func(raftsim.ID) {
		calls := make(chan bool, 2)
		runtime.SetFinalizer(new([64]byte), func(*[64]byte) { calls <- true })
		runtime.AddCleanup(new([64]byte), func(int) { calls <- true }, 0)
		collect()
		fmt.Println("finalizers that have run:", len(calls))
	},
	"mux": func(id raftsim.ID) {
		routeOnce.Do(func() { http.HandleFunc("/once", answer("once")) })
		http.Handle("/", answer(fmt.Sprint("n", id)))
		go http.ListenAndServe(":80", nil)
		time.Sleep(time.Millisecond)
		get := func(path string) string {
			return string(raftsim.Get(io.ReadAll(raftsim.Get(http.Get("http://localhost" + path)).Body)))
		}
		fmt.Println("node", id, "serves", get("/"), get("/init"), get("/once"))
	},
	"keep-alive": func(id raftsim.ID) {
		if raftsim.Get(net.Listen("tcp", ":1")); id == 1 {
			fmt.Println(raftsim.Get(net.Dial("tcp", "n2:1")).Read(make([]byte, 1)))
		}
	},
	"udp": func(raftsim.ID) { net.ListenPacket("udp", ":53") },
	"socket": func(id raftsim.ID) {
		if id == 1 {
			sharedSocket = raftsim.Get(net.Listen("tcp", ":1"))
		} else {
			sharedSocket.Accept()
		}
	},
	"channel": func(id raftsim.ID) {
		if id == 1 {
			sharedQueue = make(chan int, 2)
		}
		sharedQueue <- 1
	},
}

func addresses(id raftsim.ID) {
	if id == 2 {
		for _, address := range []string{"localhost:1", "localhost:2", "n2:2", ":http"} {
			raftsim.Get(net.Listen("tcp", address))
		}
		return
	}
	time.Sleep(time.Millisecond)
	for _, address := range []string{"n2:1", "n2:2", "192.0.2.2:80", "localhost:80", "[::1]:80",
		"N2:3", "LOCALHOST:3", "example.invalid:80", "192.0.2.3:80"} {
		if c, err := net.Dial("tcp", address); err != nil {
			fmt.Println(err)
		} else {
			fmt.Println(c.LocalAddr().(*net.TCPAddr).IP, "reaches", c.RemoteAddr())
		}
	}
	fmt.Println(net.Listen("tcp", "n2:3"))
	fmt.Println(net.InterfaceAddrs())
	fmt.Println(net.LookupTXT("n2"))
}
