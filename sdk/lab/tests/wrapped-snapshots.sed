# Correct in 2021: the persister gets the snapshot in a format of the solution.
s/^\trf.persister.SaveStateAndSnapshot(.*/\tif len(rf.node().snapshot) == 0 {\
		rf.persister.SaveRaftState(state.Bytes())\
		return\
	}\
	var wrapped bytes.Buffer\
	must(labgob.NewEncoder(\&wrapped).Encode([][]byte{{1}, rf.node().snapshot, {2}}))\
	rf.persister.SaveStateAndSnapshot(state.Bytes(), wrapped.Bytes())/
