#!/bin/sh
# latest_names.sh RAFTSIM - every command, option, JSON field and listed name that the latest release shows still exists.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
latest=$root/tests/compat/released/97df766b

# Each line has a command and the options of its help.
while read -r command options; do
    exits 0 help "$command"
    for option in $options; do grep -q -e "--$option " out || fail "raftsim $command has no option --$option"; done
done <"$latest/options"

# names FILE - a row of `raftsim list` begins with a name. One of `list json` is indented, and may begin with several.
names() {
    case $topic in
    json) sed -n 's/^  \([^ ]\)/\1/p' "$1" | sed 's/  .*//; s/, /\n/g' ;;
    *) awk '/^[^ ]/ { print $1 }' "$1" ;;
    esac | sort -u
}

for file in "$latest"/lists/*; do
    topic=${file##*/}
    exits 0 list "$topic"
    names out >current
    removed=
    [ "$topic" != json ] || removed="harm harm_signature" # The changelog has the upgrade step.
    equal "$(names "$file" | comm -23 - current | xargs)" "$removed" "the missing names of raftsim list $topic"
done
finish
