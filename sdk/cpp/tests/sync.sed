/wal_.sync();/d
