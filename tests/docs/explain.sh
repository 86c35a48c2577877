#!/bin/sh
# explain.sh RAFTSIM - `raftsim explain` knows every check, signature, variant and kind of finding, the terms of the glossary, the
# flags and the words of scenarios. It suggests a name for a wrong one.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

for name in $("$raftsim" list checks | cut -d ' ' -f 1) aborted/SIGSEGV/node.c:12 hung nondeterminism undecided stalled unmet impossible; do
    exits 0 explain "$name"
    prints "Rule: " "Usual causes in an implementation:" "Usual causes in an adapter:"
    if grep -q '.\{101\}' out; then fail "a line about $name is too long"; fi
done
"$raftsim" list signatures | cut -d ' ' -f 1 >signatures.txt
"$raftsim" list variants | awk '!/^ / { signature = $1; next } { print signature $1 }' | cat signatures.txt - >names
xargs -n 1 "$raftsim" explain <names >all || fail "a signature or a variant has no explanation"
equal "$(grep -c '^Message: [^][{}~|]*$' all)" "$(wc -l <names)" "the number of messages"

# Each variant is a sentence of its own, and has causes.
equal "$(grep -E '^Variant: (its? |such |neither |none )|^Variant: .* (then|that|one)$' all | grep -v 'committed one$')" "" "fragments"
equal "$(grep -c '^Usual causes in an implementation:' all)" "$(wc -l <names)" "the number of findings with causes"
expect 0 "A follower deletes entries that do not conflict" explain commit-quorum/too-few-copies@deleted
lacks out "figure 8)."
expect 0 "The state file is truncated or overwritten in place" explain monotonic/durable-term-lost
for text in Exemptions 6.5840; do lacks all "$text"; done

expect 0 "Source: the Raft paper, section 5.4.2" explain -v commit-quorum/too-few-copies@not-synced
prints "Message: leader NODE of term TERM committed" "Needs: level 2" "Variant: a node has a copy that is not durable yet" "first-entries: "
lacks out old-entry-everywhere
expect 0 "Source: Ongaro's dissertation, section 6.2" explain check-quorum
prints "check-quorum/leads-without-quorum (level 1, with HOST_CHECK_QUORUM"
expect 0 "Variant: the node that should act" explain progress/not-converged/replication@blocked-in-Raft.run
expect 0 "A send on applyCh holds the lock" explain panic/panicked/deadlock -v
exits 0 explain panic/panicked/KeyError -v
lacks out applyCh
expect 0 "Its heartbeat interval" explain undecided

sed -sn '1,/^|---/d; s/^| \([^|]*\) |.*/\1/p' "$root/docs/reference/glossary.md" "$root/docs/contributing/terms.md" >words
equal "$(sort words | uniq -d)" "" "the terms with two meanings"
"$raftsim" list flags | sed -n 's/^  \(HOST_[A-Z_]*\) .*/\1/p' >>words
"$raftsim" list statements | sed -n '/^limits/q; s/^  \([a-z][a-z-]*\).*/\1/p' | sort -u >>words
xargs -d '\n' -n 1 "$raftsim" explain <words >all || fail "a term, a flag or a statement has no explanation"
lacks all ']('
expect 0 "live quorum: " explain Live-Quorum
expect 0 "liveness phase: " explain 'liveness phase'
for name in HOST_ORDERED_LINKS ordered_links OrderedLinks; do expect 0 "HOST_ORDERED_LINKS, a requirement that " explain $name; done
rejects "did you mean 'HOST_READS'?" explain HOST_READ
expect 0 "settle {n1 n2}  # settle these nodes" explain settle
expect 0 "run until [not] CONDITION" explain 'run until'
expect 0 "Rule: " explain transfer
prints "In a scenario:"
rejects "did you mean 'witness'?" explain witnes

rejects "did you mean 'commit-quorum'?" explain comit-quorum
rejects "did you mean 'commit-quorum'?" explain 'commit-quorum/*'
rejects "did you mean 'linearizable-reads/stale-read'?" explain stale-read
rejects "did you mean 'commit-quorum/old-term-entry'?" explain commit-quorum/old-term-entri
rejects "did you mean 'commit-quorum/old-term-entry'?" explain commit-quorum/old-term-entry@not-synced
rejects "did you mean 'commit-quorum/old-term-entry'?" explain commit-quorum/old-term-entry/more
for name in '' / @ xyzzy "$(printf '%5000s\033' '')"; do rejects "see 'raftsim list checks'" explain "$name"; done
exits 2 explain
finish
