/record_log_sync(&n->wal)/d
