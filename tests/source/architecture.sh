#!/bin/sh
# architecture.sh ROOT - each hop in docs/contributing/one-packet.md and each table in ARCHITECTURE.md and the groups' READMEs name
# files that exist and functions that are defined in them.
# shellcheck disable=SC2016 # backquotes are Markdown
set -eu
root=$1
# The hops are lines "12. `FILE` `FUNCTION` what happens".
hops=$(sed -n 's/^[0-9][0-9]*\. `\([^`]*\)` `\([^`]*\)` .*/\1 \2/p' "$root/docs/contributing/one-packet.md")
[ "$(echo "$hops" | wc -l)" -gt 20 ] || { echo "FAILED: the hops of docs/contributing/one-packet.md are not found"; exit 1; }
# In a table, each function follows its file: | question | `FILE` `FUNCTION`, and `FUNCTION` |
rows=$(awk -F'`' '/^\| .*\.c`/ {
    for (i = 2; i <= NF; i += 2) {
        if ($i ~ /\//) file = $i
        else print file, $i
    }
}' "$root/ARCHITECTURE.md" "$root"/sim/*/README.md)
[ "$(echo "$rows" | wc -l)" -gt 10 ] || { echo "FAILED: the table of ARCHITECTURE.md is not found"; exit 1; }

# Prints each hop whose function its file does not define.
stale() {
    while read -r file function; do
        grep -qs "^[[a-z].*[ *]$function(" "$root/$file" || echo "$file $function"
    done
}

found=$(printf '%s\n' "$hops" "$rows" | stale)
[ -z "$found" ] || { echo "FAILED: the pages name functions that are not there:"; echo "$found"; exit 1; }

# The test can fail.
[ -n "$(echo 'raft/raft.c no_such_function' | stale)" ] || { echo "FAILED: any function is found"; exit 1; }
for file in $(grep -ho '`[a-z]*/[^`]*\.[a-z]*`' "$root/ARCHITECTURE.md" "$root"/sim/*/README.md "$root/docs/contributing/one-packet.md" | tr -d '`'); do
    [ -e "$root/$file" ] || { echo "FAILED: the pages name $file, which is not there"; exit 1; }
done
echo "each hop and each place is there"
