#!/bin/sh
# listed.sh - the tables of findings name every scenario of a finding and only files that exist, and the pages state their counts.
# No known-findings file accepts a whole check.
set -eu
cd "$(dirname "$(realpath "$0")")/.."
code=0
fail() { echo "FAILED: $1" && code=1; }

# rows TABLE - prints its rows without the comments and the header.
rows() { grep -v '^#' "tables/$1" | sed 1d; }

# ---- the tables ----

bad=$(rows bugs.tsv | awk -F '\t' 'NF != 9 || $3 !~ /^(yes|no)$/ || $6 !~ /^(unreported|known|not counted)$/')
bad=$bad$(rows other-findings.tsv | awk -F '\t' 'NF != 7')
[ -z "$bad" ] || fail "malformed rows: $bad"

named=$({ rows bugs.tsv | cut -f 7,8 && rows other-findings.tsv | cut -f 6; } | tr -s ', \t' '\n' | grep -vx -)
for file in $named; do
    [ -f "$file" ] || fail "a table names adapters/$file, which does not exist"
done
for scenario in */findings/*.scn */findings/*/*.scn; do
    echo "$named" | grep -qxF "$scenario" || fail "adapters/tables/bugs.tsv and other-findings.tsv lack $scenario"
done

# ---- the known-findings files ----

# Such an entry would hide the bugs that a check exists to find. Every panic is one message of its check.
wide=$(grep -E '^ *([a-z-]+|panic/panicked)/[*/@]+ *\|' ./*/known*.txt || true)
[ -z "$wide" ] || fail "entries accept a whole check: $wide"

# ---- the pages ----

# count [LIBRARY [RELEASE [COUNTED [REPRODUCTION]]]] - counts the bugs whose columns match; an empty pattern matches all.
count() {
    rows bugs.tsv | awk -F '\t' -v library="${1-}" -v release="${2-}" -v counted="${3-}" -v reproduction="${4-}" \
        '$1 ~ library && $3 ~ release && $6 ~ counted && $7 ~ reproduction { n++ } END { print n + 0 }'
}

# states FILE TEXT
states() { tr '\n' ' ' <"$1" | grep -qF -- "$2" || fail "adapters/$1 lacks: $2"; }

states README.md "reproduces $(count '' '' unreported /) unreported bugs"
states README.md "lists $(count) bugs, of which $(count '' '' unreported) count as unreported"
states README.md "NuRaft and dragonboat were tested at unreleased commits, so their $(count '' no) bugs"
states README.md "- $(count '' '' 'not counted') bugs are marked"
states ../README.md "[$(count '' '' unreported /) bugs]"
for name in $(rows bugs.tsv | cut -f 1 | sort -u); do
    cells="| $(count "^$name$" '' unreported /) | $(count "^$name$" '' unreported) | $(count "^$name$") |"
    grep -F "| [$name](" README.md | grep -qF "$cells" || fail "the row of $name in adapters/README.md lacks: $cells"
done

# changes LETTER RESULT - prints "N of M", where M counts the changes whose id begins with that letter.
changes() { echo "$(rows blind-changes.tsv | cut -f 2,4 | grep -c "^$1.*$2") of $(rows blind-changes.tsv | cut -f 2 | grep -c "^$1")"; }

states ../docs/evidence/rediscovery.md "finds $(changes D found) regressions, and fails for $(changes H fails) harmless changes"
states ../README.md "**$(changes D found)** injected regressions"
states ../README.md "**$(changes H fails)** harmless changes"
exit $code
