# Raises the template to level 3, with next indexes and recovery. The variable FLAW selects a bug; see sdk/tests/lib.sh.
s/^struct Entry {/bool flaw(Bytes name) { return name == std::getenv("FLAW"); }\n&/
s/d\.level = 2/d.level = 3/
s/d\.capabilities = /&HOST_NEXT_INDEXES | HOST_RECOVERY | /
s/^        out\.last = last();/&\n        std::copy(match_.begin(), match_.end(), out.match);\n        std::copy(next_.begin(), next_.end(), out.next);/
s/^        out\.role = role_;/&\n        out.is_recovering = flaw("recovery");/
s/std::max(next, m\.index + 1)/std::max(next, m.index + !flaw("next"))/
/^            leader_ = from;/{n;s/reset_timer/if (!flaw("timer")) &/}
