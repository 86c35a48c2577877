package goroutines

import (
	"syscall"
	"time"

	"raftsim/internal/kernel"
)

// option is a socket option whose value is an integer.
type option struct{ level, name int }

var (
	lingerOption      = option{syscall.SOL_SOCKET, syscall.SO_LINGER}
	errorOption       = option{syscall.SOL_SOCKET, syscall.SO_ERROR}
	keepAliveOption   = option{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}
	idleOption        = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE}
	intervalOption    = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL}
	countOption       = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT}
	userTimeoutOption = option{syscall.IPPROTO_TCP, 18} // Package syscall lacks TCP_USER_TIMEOUT.
)

type optionValue struct {
	option
	value int32
}

var defaultOptions = []optionValue{
	{keepAliveOption, 0}, {idleOption, 7200}, {intervalOption, 75}, {countOption, 9}, {userTimeoutOption, 0},
	{option{syscall.SOL_SOCKET, syscall.SO_TYPE}, syscall.SOCK_STREAM},
	{option{syscall.SOL_SOCKET, syscall.SO_RCVBUF}, window}, {option{syscall.SOL_SOCKET, syscall.SO_SNDBUF}, window},
}

const optionSize = 4

func (s *socket) findOption(o option) *int32 {
	for i := range s.options {
		if s.options[i].option == o {
			return &s.options[i].value
		}
	}
	return nil
}

func (s *socket) setOption(c *kernel.Call) {
	switch o := (option{c.Int(1), c.Int(2)}); {
	case o == lingerOption:
		s.resetsAtClose = *(*syscall.Linger)(c.Pointer(3)) == syscall.Linger{Onoff: 1}
	case c.Int(4) != optionSize:
	case s.findOption(o) == nil:
		s.options = append(s.options, optionValue{o, *(*int32)(c.Pointer(3))})
	default:
		*s.findOption(o) = *(*int32)(c.Pointer(3))
		s.applyOptions()
	}
}

func (s *socket) getOption(c *kernel.Call) error {
	var value int32
	switch o := (option{c.Int(1), c.Int(2)}); {
	case *(*uint32)(c.Pointer(4)) < optionSize:
		return syscall.EINVAL
	case s.findOption(o) != nil:
		value = *s.findOption(o)
	case o != errorOption:
		return syscall.ENOPROTOOPT
	case s.conn != nil:
		value = int32(s.conn.errno)
	}
	*(*int32)(c.Pointer(3)), *(*uint32)(c.Pointer(4)) = value, optionSize
	return nil
}

func (s *socket) applyOptions() {
	if s.conn == nil {
		return
	}
	s.conn.keepAlive = keepAlive{
		isOn: *s.findOption(keepAliveOption) != 0, count: int(*s.findOption(countOption)),
		idle:        time.Duration(*s.findOption(idleOption)) * time.Second,
		interval:    time.Duration(*s.findOption(intervalOption)) * time.Second,
		userTimeout: time.Duration(*s.findOption(userTimeoutOption)) * time.Millisecond,
	}
	s.conn.restartProbes()
}
