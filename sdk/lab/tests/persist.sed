# A follower persists its state 50 ms after its reply.
s/^\thost.Log.Persist = rf.persist$/\thost.Log.Persist = func() {\n\t\tif rf.reply == nil {\n\t\t\trf.persist()\n\t\t\treturn\n\t\t}\n\t\ttime.AfterFunc(50*time.Millisecond, func() { rf.step(func(*node) { rf.persist() }) })\n\t}/
