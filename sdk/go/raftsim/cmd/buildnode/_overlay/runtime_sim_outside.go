// The overlay adds this file to package runtime. The finalizers and goroutines of init functions belong to no
// Sim. They run between events, at times that differ between runs, so no Sim may ever wait for one of them.
//
// Such a goroutine claims a lock before it takes it, and a Sim uses a private copy of a claimed lock. It never
// claims one that a Sim holds, because it would then stand in the queue of that Sim's goroutines.

package runtime

import "internal/stringslite"

const (
	simClaimsMax    = 256       // Further claims are not recorded.
	simPollInterval = 1_000_000 // Nanoseconds of real time.
	simYieldsMax    = 100       // A goroutine that yields in a loop never comes to rest.
)

// simClaims needs its lock only because init functions may run on several threads until SimEnable.
var simClaims struct {
	lock  mutex
	count int
	list  [simClaimsMax]simExtent
}

// simAwaitClaim does not wait on the thread that calls from C, without which no Sim could release the lock.
func simAwaitClaim(l simExtent) {
	for simIsHeldByOther(nil, l) && !getg().m.isextra {
		timeSleep(simPollInterval)
	}
	simClaim(l)
}

func simClaim(l simExtent) {
	lock(&simClaims.lock)
	if simClaims.count < simClaimsMax {
		simClaims.list[simClaims.count] = l
		simClaims.count++
	}
	unlock(&simClaims.lock)
}

func simDropClaim(l simExtent) {
	lock(&simClaims.lock)
	for i := range simClaims.count {
		if simClaims.list[i] == l {
			simClaims.count--
			simClaims.list[i], simClaims.list[simClaims.count] = simClaims.list[simClaims.count], simExtent{}
			break
		}
	}
	unlock(&simClaims.lock)
}

func simIsClaimed(l simExtent) bool {
	for i := range simClaims.count {
		if simClaims.list[i] == l {
			return true
		}
	}
	return false
}

// simSettle lets these goroutines run until they wait. It follows each stop of the world, which may have
// interrupted one inside the standard library, whose internal locks have no claims.
func simSettle() {
	for range simYieldsMax {
		isRunnable := false
		forEachG(func(gp *g) {
			isRunnable = isRunnable || readgstatus(gp) == _Grunnable && gp.bubble == nil && !isSystemGoroutine(gp, false)
		})
		if !isRunnable {
			return
		}
		Gosched()
	}
}

// simDropsFinalizer decides for the caller of SetFinalizer or AddCleanup. The end of a node makes all its
// objects garbage, but a killed process runs no finalizer, and Go does not promise to run one earlier.
func simDropsFinalizer() bool {
	if !SimIsInside() {
		return false
	}
	// These packages only remove the object from a table that all nodes share.
	_, file, _, _ := Caller(2)
	for _, prefix := range [...]string{"unique/", "crypto/", "go4.org/intern"} {
		if stringslite.HasPrefix(file, prefix) {
			return false
		}
	}
	return true
}
