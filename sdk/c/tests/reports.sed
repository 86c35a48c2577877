# Raises the template to level 3, with next indexes and recovery. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^static uint64_t min(/static bool is_variant(const char *name) { return strcmp(getenv("VARIANT"), name) == 0; }\n&/
s/\.level = 2/.level = 3/
s/\.capabilities = /&HOST_NEXT_INDEXES | HOST_RECOVERY | /
s/^    out->last = last(n);/&\n    memcpy(out->match, n->match, sizeof n->match);\n    memcpy(out->next, n->next, sizeof n->next);/
s/^    out->role = n->role;/&\n    out->is_recovering = is_variant("recovering");/
s/n->next\[from\] = m->index + 1;/n->next[from] = m->index + !(m->accepted \&\& is_variant("next"));/
/^        n->leader = from;/{n;s/reset_timer/if (!is_variant("timer")) &/}
