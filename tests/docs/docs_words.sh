#!/bin/sh
# docs_words.sh RAFTSIM - the README stays within its budget of words, and the check notices one word more.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

python3 -B "$root/tests/docs/words.py" || fail "the README does not fit its budget"

# words CODE TEXT - for the tree below, the check exits with the code and prints the text.
words() {
    command_exits "$1" python3 -B "$root/tests/docs/words.py" tree
    prints "$2"
}
mkdir -p tree/released
echo 'not counted' | tee tree/CHANGELOG.md >tree/released/old.md
echo 'one two' >tree/page.md
printf '%s\n' 'one two' '| three |four|five|' '|---|--:|---|' '```' '| eight |' '```' >tree/README.md
words 0 "2 pages, 12 words"
prints "the manual: 1 pages, 5 words of prose"

seq 800 >tree/README.md
words 0 "2 pages, 802 words"
seq 801 >tree/README.md
words 1 "README.md: 801 words, but its budget is 800"
finish
