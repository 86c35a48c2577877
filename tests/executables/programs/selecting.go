// This program repeats a select that never blocks, until another goroutine has run.
package main

import "time"

func main() {
	closed := make(chan bool)
	close(closed)
	done := make(chan bool)
	go close(done)
	for laps := 0; ; laps++ {
		select {
		case <-closed:
		case <-done:
			println(laps, "laps")
			time.Sleep(time.Hour)
		}
	}
}
