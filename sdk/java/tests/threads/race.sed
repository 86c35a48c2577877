# The end of the log is read before the lock is taken, so that a second proposal can replace the first.
/^            long prev = storage.last();$/d
/boolean propose(/a\        long prev = view().last();
