# Entries are acknowledged without a sync.
/void saveEntries/,/^    }/{/disk.sync/d;}
