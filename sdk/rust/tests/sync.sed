# Entries are acknowledged without a sync.
/cannot sync the entries/d
