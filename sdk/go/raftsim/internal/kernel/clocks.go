package kernel

// All clocks follow time.Now, which the overlay makes the node's clock. The wall clocks equal it, and the
// others count from the epoch.

import (
	"math"
	"syscall"
	"time"
)

// Epoch is the first value of time.Now in nanoseconds: the start of the year 2000, as in testing/synctest.
const Epoch = 946_684_800 * int64(time.Second)

const (
	clockRealtime       = 0
	clockMonotonic      = 1
	clockRealtimeCoarse = 5
	clockRealtimeAlarm  = 8
	clockBoottimeAlarm  = 9 // Linux has no clock 10. Negative numbers are the CPU clocks of processes and threads.
	clockTAI            = 11

	timerAbsolute = 1
)

// readClock returns nanoseconds.
func readClock(clock int) (int64, error) {
	switch now := time.Now().UnixNano(); {
	case clock == clockRealtime, clock == clockRealtimeCoarse, clock == clockRealtimeAlarm, clock == clockTAI:
		return now, nil
	case clock <= clockBoottimeAlarm:
		return now - Epoch, nil
	}
	return 0, syscall.EINVAL
}

func getTime(clock int, out *syscall.Timespec) error {
	now, err := readClock(clock)
	if err != nil {
		return err
	} else if out == nil {
		return syscall.EFAULT
	}
	*out = syscall.NsecToTimespec(now)
	return nil
}

func getResolution(clock int, out *syscall.Timespec) error {
	_, err := readClock(clock)
	if err == nil && out != nil {
		*out = syscall.Timespec{Nsec: 1}
	}
	return err
}

func getTimeOfDay(out *syscall.Timeval) {
	if out != nil {
		*out = syscall.NsecToTimeval(time.Now().UnixMicro() * 1000)
	}
}

// sleep blocks only the calling goroutine. No signal interrupts it.
func sleep(clock, flags int, request *syscall.Timespec) error {
	now, err := readClock(clock)
	switch {
	case err != nil:
		return err
	case request == nil:
		return syscall.EFAULT
	case request.Sec < 0 || request.Nsec < 0 || request.Nsec >= int64(time.Second):
		return syscall.EINVAL
	}
	duration := int64(math.MaxInt64)
	if request.Sec < math.MaxInt64/int64(time.Second) {
		duration = request.Nano()
	}
	if flags&timerAbsolute != 0 {
		duration -= now
	}
	time.Sleep(time.Duration(duration))
	return nil
}
