# Records are written but not synced.
/must(n\.disk\.Sync())/d
