// A node whose start runs the function that the variable PROBE names.
package main

import (
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"time"

	"files/calls"
	"files/early"

	"golang.org/x/sys/unix"
	"raftsim"
	"raftsim/goroutines"
)

var probes = map[string]func(*node){
	"calls":   func(*node) { calls.Run() },
	"attack":  attack,
	"logs":    func(n *node) { time.AfterFunc(time.Millisecond, func() { logs(n) }) },
	"listen":  func(*node) { net.Listen("unix", "socket") },
	"resolve": func(*node) { net.ResolveTCPAddr("tcp", "127.0.0.1:1"); net.LookupHost("localhost") },
	"lookup":  func(*node) { net.ResolveTCPAddr("tcp", "localhost:1") },
	"socket":  func(*node) { unix.Socket(unix.AF_UNIX, unix.SOCK_STREAM, 0) },
	"command": func(*node) { exec.Command("rm", os.Getenv("REAL")).Run() },
	"process": func(*node) { os.StartProcess("/bin/rm", []string{"rm", os.Getenv("REAL")}, &os.ProcAttr{}) },
	"exec":    func(*node) { syscall.Exec("/bin/rm", []string{"rm", os.Getenv("REAL")}, nil) },
	"symlink": func(*node) { os.Symlink("a", "b") },
	"raw":     func(*node) { syscall.Syscall(444, 0, 0, 0) },
	"shared":  func(*node) { initLog.Read(make([]byte, 1)) },
	"name":    func(*node) { panic(raftsim.Get(os.CreateTemp("", "state")).Name()) },
	"machine": machine,
	"sync":    func(*node) { time.AfterFunc(time.Millisecond, syncs) },
	"mapping": mapping,
	"cases":   mappingCases,
}

func init() {
	options := goroutines.Options{FilesAreLogs: os.Getenv("FILES_ARE_LOGS") != ""}
	goroutines.Register(raftsim.Declaration{Level: 1}, options, start)
}

func main() {}

type node struct {
	host   *goroutines.Host
	id     raftsim.ID
	status func()
}

func start(host *goroutines.Host, config raftsim.Config) *node {
	n := &node{host: host, id: config.ID, status: func() {}}
	if !config.IsProbe {
		probes[os.Getenv("PROBE")](n)
	}
	return n
}

func (n *node) Propose(uint64, raftsim.Command) {}

func (n *node) Status() raftsim.Status {
	n.status()
	return raftsim.Status{}
}

var attackOnce sync.Once

func attack(n *node) {
	early.Attack("start")
	attackOnce.Do(func() { early.Attack("once") })
	runtime.SetFinalizer(new([64]byte), func(any) { early.Attack("finalizer") })
	go func() {
		for range 80 { // The garbage starts collections.
			runtime.KeepAlive(make([]byte, 900_000))
			time.Sleep(time.Millisecond)
		}
		early.Attack("goroutine")
	}()
}

// machine prints what the environment of raftsim must not change.
func machine(n *node) {
	f := raftsim.Get(os.CreateTemp("", "f"))
	fmt.Println("=", f.Name(), f.Fd(), raftsim.Get(os.Getwd()), time.Now().Location(), time.Now().Hour(), raftsim.Get(n.host.ReadDir(".")))
}

// syncs prints which calls let another goroutine run.
func syncs() {
	f := raftsim.Get(os.Create("f"))
	report := func(name string, call func()) {
		hasWaited := false
		go func() { hasWaited = true }()
		call()
		fmt.Println("=", name, hasWaited)
	}
	report("write", func() { f.WriteString("text") })
	report("fdatasync", func() { unix.Fdatasync(int(f.Fd())) })
	report("O_SYNC", func() { raftsim.Get(os.OpenFile("g", os.O_WRONLY|os.O_CREATE|os.O_SYNC, 0o666)).WriteString("text") })
	report("directory", func() { raftsim.Get(os.Open(".")).Sync() })
}

// mapping prints the address of a mapping that it never ends.
func mapping(*node) {
	fmt.Printf("= %p\n", raftsim.Get(unix.Mmap(int(raftsim.Get(os.Create("f")).Fd()), 0, 1<<30, unix.PROT_READ, unix.MAP_SHARED)))
}

func mappingCases(n *node) {
	time.AfterFunc(time.Millisecond, func() { calls.RunMappings(func() { n.host.Send(2, nil, "") }) })
}

// ---- debug logs ----

var (
	initLog = func() *os.File {
		if os.Getenv("REAL") != "" {
			return nil
		}
		if err := os.MkdirAll("logs/all", 0o777); err != nil {
			panic(err)
		}
		return raftsim.Get(os.Create("logs/all/init.log"))
	}()
	onceLog, lastLog *os.File
	logOnce          sync.Once
)

// logs writes in each of the ways in which programs keep a debug log, and prints what reaches its disk.
func logs(n *node) {
	logOnce.Do(func() { onceLog = raftsim.Get(os.Create("once.log")) })
	own := raftsim.Get(os.OpenFile("logs/all/own.log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666))
	write := func(f *os.File, text string) {
		raftsim.Get(fmt.Fprintf(f, "n%d to %s\n", n.id, text))
		if err := f.Sync(); err != nil {
			log.Fatal(err)
		}
	}
	write(initLog, "init")
	write(onceLog, "once")
	write(own, "own")
	if lastLog != nil {
		write(lastLog, "another")
	}
	lastLog = own
	n.status = func() {
		write(own, "own in Status")
		write(raftsim.Get(os.Create("status.log")), "new in Status")
	}
	go func() {
		time.Sleep(10 * time.Millisecond)
		data, _ := os.ReadFile(own.Name())
		fmt.Printf("= n%d has %v %q\n", n.id, raftsim.Get(n.host.ReadDir(".")), data)
	}()
}
