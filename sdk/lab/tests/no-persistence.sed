# Nothing is persisted, as in the skeleton.
/rf.persister.Save(/d
