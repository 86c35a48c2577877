# Correct: each timeout is drawn from a generator whose seed is the time.
s/^\t"sync"$/\t"math\/rand"\n&/
s/^\trf.due = time.Now().Add(delay)$/\tif delay >= 300*time.Millisecond {\n\t\tdelay = time.Duration(300+rand.New(rand.NewSource(time.Now().UnixNano())).Intn(300)) * time.Millisecond\n\t}\n&/
