// Package helper stands for a dependency that is not the subject of the test.
package helper

import "sync"

// Lock takes and releases a lock.
func Lock() {
	var mu sync.Mutex
	mu.Lock()
	defer mu.Unlock()
}
