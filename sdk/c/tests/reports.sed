# Raises the template to level 3, with next indexes and recovery. The variable FLAW selects a bug; see sdk/tests/lib.sh.
s/^static uint64_t min(/static bool flaw(const char *name) { return strcmp(getenv("FLAW"), name) == 0; }\n&/
s/\.level = 2/.level = 3/
s/\.capabilities = /&HOST_NEXT_INDEXES | HOST_RECOVERY | /
s/^    out->last = last(n);/&\n    memcpy(out->match, n->match, sizeof n->match);\n    memcpy(out->next, n->next, sizeof n->next);/
s/^    out->role = n->role;/&\n    out->is_recovering = flaw("recovery");/
s/n->next\[from\] = m->index + 1;/n->next[from] = m->index + !(m->accepted \&\& flaw("next"));/
/^        n->leader = from;/{n;s/reset_timer/if (!flaw("timer")) &/}
