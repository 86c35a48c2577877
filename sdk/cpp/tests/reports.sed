# Raises the template to level 3, with next indexes, recovery and options. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^struct Entry {/bool is_variant(Bytes name) { return name == std::getenv("VARIANT"); }\n&/
s/d\.level = 2/d.level = 3/
s/d\.capabilities = /&HOST_NEXT_INDEXES | HOST_RECOVERY | /
s/^        out\.last = last();/&\n        std::copy(match_.begin(), match_.end(), out.match);\n        std::copy(next_.begin(), next_.end(), out.next);/
s/^        out\.role = role_;/&\n        out.is_recovering = is_variant("recovering");/
s/std::max(next, m\.index + 1)/std::max(next, m.index + !is_variant("next"))/
/^            leader_ = from;/{n;s/reset_timer/if (!is_variant("timer")) &/}
s/^        return d;/        raftsim::add_option(d, "first", {7, 8});\n        raftsim::add_option(d, "limit", {0, 64, 4294967295});\n&/
s/^    explicit Raft(.*/&\n        host.log("options ", host.option("first"), " ", host.option(is_variant("option") ? "other" : "limit"));/
