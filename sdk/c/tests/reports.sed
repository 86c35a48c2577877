# Raises the template to level 3, with next indexes, recovery and options. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^static uint64_t min(/static bool is_variant(const char *name) { return strcmp(getenv("VARIANT"), name) == 0; }\n&/
s/\.level = 2/.level = 3/
s/\.capabilities = /&HOST_NEXT_INDEXES | HOST_RECOVERY | /
s/^    out->last = last(n);/&\n    memcpy(out->match, n->match, sizeof n->match);\n    memcpy(out->next, n->next, sizeof n->next);/
s/^    out->role = n->role;/&\n    out->is_recovering = is_variant("recovering");/
s/n->next\[from\] = m->index + 1;/n->next[from] = m->index + !(m->accepted \&\& is_variant("next"));/
/^        n->leader = from;/{n;s/reset_timer/if (!is_variant("timer")) &/}
s/^    \.command_max = /    .options = {{"first", 2, {7, 8}}, {"limit", 3, {0, 64, 4294967295}}},\n&/
s/\.capabilities = /&HOST_OPTIONS | /
s/^    raftsim_init(&n->sim, .*/&\n    raftsim_log(\&n->sim, "options %u %u", (unsigned)raftsim_option(\&n->sim, "first"),\
        (unsigned)raftsim_option(\&n->sim, is_variant("option") ? "other" : "limit"));/
